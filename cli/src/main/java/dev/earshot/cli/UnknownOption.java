package dev.earshot.cli;

import dev.earshot.cli.options.SettingOptions;
import dev.earshot.experiments.Key;
import dev.earshot.runtime.notation.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** What to say about an option that a command lacks: it may be misspelt, or the user may want another command. */
@NullMarked
final class UnknownOption {
    private static final Set<String> FOR_ALL_N = Set.of("verify", "watch");
    private static final Set<String> OF_ONE_INSTANCE = Set.of("simulate", "run");

    private UnknownOption() {}

    /** The error message. */
    static String explain(String argument, CommandSpec command) {
        String option = argument.split("=", 2)[0];
        String help = "see " + command.qualifiedName() + " --help";
        List<String> options =
                command.options().stream().map(OptionSpec::longestName).toList();
        String meant = options.contains("-" + option) ? "-" + option : option;
        return "unknown option " + option
                + misunderstanding(option, command)
                        .map(advice -> "; " + advice)
                        .orElseGet(() -> Nearest.question(
                                meant, options, Nearest.to(meant, options).isEmpty() ? owners(option) + help : help));
    }

    /** Advice where a similar spelling would mislead. */
    private static Optional<String> misunderstanding(String option, CommandSpec command) {
        String word = option.replaceFirst("^--?", "");
        if (word.equals("n") && FOR_ALL_N.contains(command.name())) {
            return Optional.of(
                    command.name() + " proves claims for every n; earshot explore checks all runs for one --n");
        }
        boolean isExperiment = command.qualifiedName().equals("earshot experiment");
        if (isExperiment && (word.equals("repetitions") || word.equals("runs"))) {
            return Optional.of("the number of runs is a key, as in earshot experiment FILE --set repetitions=50");
        }
        return Key.of(word)
                .filter(key -> isExperiment
                        || (OF_ONE_INSTANCE.contains(command.name())
                                && !SettingOptions.isOption(key)
                                && key != Key.PROTOCOL
                                && key != Key.SYNCHRONY
                                && command.findOption("--" + word) == null))
                .map(key -> word + " is a key of studies, as in earshot experiment FILE --set " + word + "=VALUE");
    }

    /** A clause that names the commands with this option; empty if there are none. */
    private static String owners(String option) {
        List<String> owners = Commands.line().getSubcommands().values().stream()
                .filter(other -> other.getCommandSpec().optionsMap().containsKey(option))
                .map(other -> other.getCommandName())
                .toList();
        return owners.isEmpty() ? "" : "it belongs to " + String.join(", ", owners) + "; ";
    }
}
