package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.console.Screen;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that answers in the format asked for. */
public abstract class Question implements Command {
    @Spec
    public CommandSpec spec;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            converter = OptionValues.OutputFormat.class,
            description = "text or json (default: text)")
    AnswerFormat format;

    @Mixin
    Help help;

    private volatile boolean interrupted;

    /**
     * Finds out what is asked.
     *
     * @throws InputException if the request is invalid
     */
    protected abstract Answer answer(Console console) throws Exception;

    /** Whether the process has been told to end, so that the partial result should be returned soon. */
    protected final boolean isInterrupted() {
        return interrupted;
    }

    /** Where the prints of an algorithm go: before an answer in text, and apart from one for programs. */
    protected final PrintStream prints(Console console) {
        return format == AnswerFormat.TEXT ? console.out() : console.err();
    }

    /** Whether {@link #answer} asks {@link #isInterrupted}. */
    protected boolean canBeCutShort() {
        return false;
    }

    /** What was found so far, if the process has been told to end; nothing where that was nothing. */
    private Optional<Answer> cutShort(Console console) throws Exception {
        try {
            return Optional.of(answer(console));
        } catch (CancellationException e) {
            console.err().println("interrupted; " + e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public final Exit run(Console console) throws Exception {
        if (!canBeCutShort()) {
            Answer answer = answer(console);
            print(console, answer);
            return answer.exit();
        }
        return Interruption.told(
                        () -> interrupted = true,
                        () -> cutShort(console),
                        found -> found.ifPresent(answer -> print(console, answer)))
                .map(Answer::exit)
                .orElse(Exit.UNDECIDED);
    }

    private void print(Console console, Answer answer) {
        // log status is not status; experiment compare is released as compare
        boolean nested = spec.parent() != null && spec.parent().name().equals("log");
        String text = format.write(nested ? spec.parent().name() + "-" + spec.name() : spec.name(), answer);
        console.out().print(format == AnswerFormat.TEXT ? Screen.of(console).laidOut(text) : text);
        console.out().flush();
        if (interrupted) {
            console.err().println("interrupted; the results are partial");
        }
    }
}
