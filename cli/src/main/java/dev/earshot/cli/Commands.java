package dev.earshot.cli;

import dev.earshot.cli.deploy.CertificatesCommand;
import dev.earshot.cli.deploy.JournalCommand;
import dev.earshot.cli.deploy.NodeCommand;
import dev.earshot.cli.deploy.StatusCommand;
import dev.earshot.cli.deploy.WorkerCommand;
import dev.earshot.cli.experiment.ExperimentCommand;
import dev.earshot.cli.explore.ExploreCommand;
import dev.earshot.cli.log.LogCommand;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.options.Version;
import dev.earshot.cli.project.NewCommand;
import dev.earshot.cli.run.ProposeCommand;
import dev.earshot.cli.run.ReplayCommand;
import dev.earshot.cli.run.RunCommand;
import dev.earshot.cli.run.SampleCommand;
import dev.earshot.cli.run.SimulateCommand;
import dev.earshot.cli.shard.MergeCommand;
import dev.earshot.cli.ui.UiCommand;
import dev.earshot.cli.verify.ExplainCommand;
import dev.earshot.cli.verify.InferCommand;
import dev.earshot.cli.verify.ShowCommand;
import dev.earshot.cli.verify.SweepCommand;
import dev.earshot.cli.verify.ThresholdsCommand;
import dev.earshot.cli.verify.VerifyCommand;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;

/** The available commands. */
@CommandLine.Command(
        name = "earshot",
        description = "Prove, model-check, simulate and run distributed algorithms in the Heard-Of model.",
        customSynopsis = "earshot [-hV] [COMMAND]",
        versionProvider = Version.class,
        footerHeading = "%nExit codes:%n",
        footer = {
            "  0  all checked claims hold",
            "  1  a claim is refuted by an executed run",
            "  2  undecided, or the budget is used up",
            "  3  bad input: an option, name, file or algorithm",
            "  4  internal error",
            "",
            "The manual is in share/doc/earshot of the installation, by default under ~/.local.",
            "Open docs/README.md there."
        })
final class Commands {
    /** The options that are answered without any command. */
    private static final Set<String> OWN_OPTIONS = Set.of("-h", "--help", "-V", "--version");

    /** The columns of the help in a pipe, and the most on a terminal. */
    private static final int HELP_WIDTH = 100;

    /** Picocli refuses fewer than 55 columns, and needs some beside the longest options. */
    private static final int NARROWEST_HELP = 60;

    private static final List<Class<?>> ALL = List.of(
            ListCommand.class,
            ShowCommand.class,
            VerifyCommand.class,
            WatchCommand.class,
            ExplainCommand.class,
            InferCommand.class,
            SweepCommand.class,
            ThresholdsCommand.class,
            ExploreCommand.class,
            RunCommand.class,
            SimulateCommand.class,
            SampleCommand.class,
            ExperimentCommand.class,
            MergeCommand.class,
            ReplayCommand.class,
            UiCommand.class,
            NodeCommand.class,
            ProposeCommand.class,
            StatusCommand.class,
            JournalCommand.class,
            CertificatesCommand.class,
            WorkerCommand.class,
            LogCommand.class,
            NewCommand.class,
            CompletionCommand.class);

    @Mixin
    Help help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version and exit.")
    boolean version;

    /** The command line, not yet parsed. */
    static CommandLine line() {
        return line(ALL);
    }

    /** The command line for these arguments. Building a command is slow, so it has only the one that they start with. */
    static CommandLine lineFor(String... args) {
        if (args.length == 1 && OWN_OPTIONS.contains(args[0])) {
            return line(List.of());
        }
        return ALL.stream()
                // these two use the other commands
                .filter(type -> type != CompletionCommand.class && type != MergeCommand.class)
                .filter(type -> args.length > 0
                        && args[0].equals(
                                type.getAnnotation(CommandLine.Command.class).name()))
                .findFirst()
                .map(type -> line(List.of(type)))
                .orElseGet(Commands::line);
    }

    /** Lets the help fit a terminal with so many columns; 0 stands for a pipe. */
    static void fitHelp(CommandLine line, int columns) {
        if (columns > 0 && columns < HELP_WIDTH) {
            line.setUsageHelpWidth(Math.max(columns, NARROWEST_HELP));
        }
    }

    private static CommandLine line(List<Class<?>> commands) {
        CommandLine line = new CommandLine(new Commands());
        // a reference to a method of picocli would keep its class out of the class archive
        for (Class<?> command : commands) {
            line.addSubcommand(command);
        }
        line.setUsageHelpWidth(HELP_WIDTH);
        line.setUsageHelpLongOptionsMaxWidth(30);
        line.setInterpolateVariables(false);
        line.setExpandAtFiles(false);
        Stream.of("run", "simulate")
                .map(line.getSubcommands()::get)
                .filter(Objects::nonNull)
                .forEach(command -> SettingOptions.add(command.getCommandSpec()));
        style(line);
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, new CommandOverview(ALL));
        return line;
    }

    private static void style(CommandLine line) {
        line.getSubcommands().values().forEach(Commands::style);
        line.getCommandSpec()
                .usageMessage()
                .sortOptions(false)
                .sortSynopsis(false)
                .synopsisHeading("Usage: ")
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n");
    }
}
