package dev.earshot.cli;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.engine.plumbing.ShellWords;
import dev.earshot.verifier.report.launch.LauncherScript;
import picocli.AutoComplete;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints a shell completion script. Nothing else is printed, as the shell is to run it. */
@picocli.CommandLine.Command(
        name = "completion",
        description = "Print a script that makes bash or zsh complete the commands and options of earshot.")
final class CompletionCommand implements Command {
    private CommandSpec spec;

    @Mixin
    Help help;

    @Spec
    void specify(CommandSpec spec) {
        this.spec = spec;
        // picocli reads a footer as a format string
        String earshot =
                ShellWords.quoted(LauncherScript.command().orElse("./earshot")).replace("%", "%%");
        spec.usageMessage().footer("", "Use it in the current shell:  source <(" + earshot + " completion)");
    }

    @Override
    public Exit run(Console console) {
        console.out().print(AutoComplete.bash("earshot", spec.root().commandLine()));
        console.out().flush();
        return Exit.HOLDS;
    }
}
