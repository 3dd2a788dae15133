package dev.earshot.cli;

import dev.earshot.cli.console.BugReport;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ReportingCommand;
import dev.earshot.cli.console.Screen;
import dev.earshot.cli.console.Watchdog;
import dev.earshot.cli.options.ClassPath;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.sources.CompilationException;
import dev.earshot.experiments.BadExperimentException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.UnlinkedCodeError;
import dev.earshot.specs.itf.MalformedFileException;
import dev.earshot.verifier.bytecode.classes.UnreadableProtocolException;
import dev.earshot.verifier.prove.smt.UnsupportedPlatformException;
import java.io.PrintStream;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs a command: parses, answers, prints, and turns whatever happens into an exit code. */
public final class Shell {
    /** These run until they are stopped, and no watchdog ends them. */
    private static final Set<String> SERVICES = Set.of("node", "worker", "watch", "ui", "serve", "local");

    private Shell() {}

    /** Runs the command that the arguments name and gives its exit code, 0 to 4. */
    public static int run(Console console, String... args) {
        return run(console, command -> {}, args);
    }

    /** The same, after the command has been given what no argument can name. */
    static int run(Console console, Consumer<Command> prepare, String... args) {
        int code;
        try {
            code = answered(console, prepare, args);
        } finally {
            console.folders().close();
        }
        if (!console.isUnwritten()) {
            return code;
        }
        int worse = code == Exit.HOLDS.code() ? Exit.BAD_INPUT.code() : code;
        console.err()
                .println("error: the output is incomplete, because the disk is full or the pipe was closed;"
                        + " the exit code is " + worse);
        return worse;
    }

    private static int answered(Console console, Consumer<Command> prepare, String... args) {
        CommandLine line = Commands.lineFor(args);
        Commands.fitHelp(line, console.columns());
        try {
            return dispatch(console, prepare, parsed(console, line, args)).code();
        } catch (ParameterException e) {
            return refuse(console, explain(e));
        } catch (CompilationException | UnreadableProtocolException e) {
            console.err().println(Screen.printable(e.getMessage()));
            return Exit.BAD_INPUT.code();
        } catch (BadExperimentException e) {
            e.problems().forEach(problem -> refuse(console, problem));
            return Exit.BAD_INPUT.code();
        } catch (InputException
                | RefusedException
                | ProtocolException
                | MalformedFileException
                | UnsupportedPlatformException e) {
            return refuse(console, e.getMessage());
        } catch (Throwable e) {
            if (OutOfMemoryReport.caused(e)) {
                console.err().println(OutOfMemoryReport.ERROR);
                return Exit.BAD_INPUT.code();
            }
            Optional<UnlinkedCodeError> unlinked = UnlinkedCodeError.ofClassPath(e);
            if (unlinked.isPresent()) {
                return refuse(console, unlinked.get().getMessage());
            }
            Throwable thrown = ClassPath.original(e);
            String message = ProtocolException.message(thrown);
            return ClassPath.culprit(thrown)
                    .map(code -> refuse(
                            console,
                            "the algorithm's code threw " + thrown.getClass().getName()
                                    + (message == null ? "" : ": " + message) + " at " + ProtocolException.place(code)
                                    + (thrown == e ? "" : ", in a static initialiser")
                                    + "; it must not throw"))
                    .orElseGet(() -> broken(console.err(), e, args));
        }
    }

    private static ParseResult parsed(Console console, CommandLine line, String... args) {
        try {
            return line.parseArgs(args);
        } catch (ParameterException e) {
            if (e.getCommandLine().getCommand() instanceof ReportingCommand) {
                removeEarlierReport(console, args);
            }
            throw e;
        }
    }

    /**
     * Removes the report that these arguments would write, as far as they can be read, and runs no command.
     *
     * @throws InputException if it cannot be removed
     */
    public static void removeEarlierReport(Console console, String... args) {
        CommandLine line = Commands.lineFor(args);
        line.getCommandSpec().parser().collectErrors(true);
        line.getSubcommands()
                .values()
                .forEach(it -> it.getCommandSpec().parser().collectErrors(true));
        ParseResult parsed = line.parseArgs(args).subcommand();
        if (parsed != null && parsed.commandSpec().userObject() instanceof ReportingCommand reporting) {
            OptionSpec format = parsed.commandSpec().findOption("--format");
            // the mistake may be in the format, or in the name of that option
            if (!parsed.errors().isEmpty() && !hasValidValue(parsed, format)) {
                format.setValue(null);
            }
            reporting.removeEarlierReport(console);
        }
    }

    private static boolean hasValidValue(ParseResult parsed, OptionSpec option) {
        return parsed.hasMatchedOption(option)
                && parsed.errors().stream()
                        .noneMatch(e -> e instanceof ParameterException bad && option.equals(bad.getArgSpec()));
    }

    private static Exit dispatch(Console console, Consumer<Command> prepare, ParseResult parsed) throws Exception {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        CommandLine chosen = last.commandSpec().commandLine();
        if (last.isVersionHelpRequested()) {
            chosen.printVersionHelp(console.out(), Ansi.OFF);
            return Exit.HOLDS;
        }
        if (last.isUsageHelpRequested()) {
            chosen.usage(console.out(), console.coloured() ? Ansi.ON : Ansi.OFF);
            return Exit.HOLDS;
        }
        if (!(chosen.getCommand() instanceof Command command)) {
            throw new InputException("no command is given; the commands are "
                    + String.join(", ", chosen.getSubcommands().keySet()) + "; see "
                    + last.commandSpec().qualifiedName() + " --help");
        }
        if (command instanceof ReportingCommand reporting) {
            reporting.removeEarlierReport(console);
            reporting.claimReport(console);
        }
        prepare.accept(command);
        return SERVICES.contains(chosen.getCommandName())
                ? command.run(console)
                : Watchdog.call(ClassPath::isOperators, () -> command.run(console));
    }

    private static int refuse(Console console, String message) {
        Screen.printError(console, "error: " + message.strip().replaceAll("\\s*\\R\\s*", "; "));
        return Exit.BAD_INPUT.code();
    }

    private static String explain(ParameterException e) {
        CommandLine where = e.getCommandLine();
        String help = where.getCommandSpec().qualifiedName() + " --help";
        if (e instanceof UnmatchedArgumentException unmatched) {
            return unexpected(unmatched.getUnmatched().get(0), where, help);
        }
        // a misspelt option is the usual reason why a required one is missing
        Optional<String> misspelt = where.getUnmatchedArguments().stream()
                .filter(argument -> e instanceof MissingParameterException && argument.startsWith("-"))
                .findFirst();
        if (misspelt.isPresent()) {
            return unexpected(misspelt.get(), where, help);
        }
        String message = e.getMessage();
        return Character.toLowerCase(message.charAt(0)) + message.substring(1) + "; see " + help;
    }

    private static String unexpected(String argument, CommandLine where, String help) {
        if (argument.startsWith("-")) {
            return UnknownOption.explain(argument, where.getCommandSpec());
        }
        Set<String> commands = where.getSubcommands().keySet();
        boolean takesArguments = !where.getCommandSpec().positionalParameters().isEmpty();
        if (commands.isEmpty()
                || (takesArguments && Nearest.question(argument, commands).isEmpty())) {
            return "unexpected argument '" + argument + "'; see " + help;
        }
        return "unknown command '" + argument + "'"
                + Nearest.question(argument, commands, "the commands are " + String.join(", ", commands));
    }

    private static int broken(PrintStream err, Throwable e, String... args) {
        err.println("internal error: earshot " + String.join(" ", args)
                + " failed; this is a bug in Earshot, please report it with the stack trace below");
        e.printStackTrace(err);
        err.print(BugReport.ADVICE);
        return Exit.INTERNAL_ERROR.code();
    }
}
