package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.output.PrintingCode;
import dev.earshot.specs.engine.output.ProtocolOutput;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Collects what an algorithm prints or logs in a lock-step run, with the step that wrote each line.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class PrintedLines {
    private static final ClassValue<PrintingCode> CODE = new ClassValue<>() {
        @Override
        protected PrintingCode computeValue(Class<?> process) {
            return PrintingCode.of(
                    ClassOrigin.isOfCatalogue(process)
                            ? List.of()
                            : CodeIdentity.classesBeforeLibraries(process).stream()
                                    .filter(type -> !ClassCopies.isOfModel(type.getName()))
                                    .toList());
        }
    };

    /**
     * One line of text.
     *
     * @param round counted from 1, as tables do; 0 for {@code init}
     * @param step {@code init}, or a name such as {@code Vote.update}
     * @hidden
     */
    public record Line(int round, Pid process, String step, String text) {}

    private final Consumer<Line> receiver;
    private final StringBuilder written = new StringBuilder();

    private PrintedLines(Consumer<Line> receiver) {
        this.receiver = receiver;
    }

    /** Keeps the prints of this class of processes out of searches, if it has any. */
    public static void silenceSearches(Class<?> process) {
        PrintingCode code = CODE.get(process);
        if (code.printsOrLogs()) {
            ProtocolOutput.install(code);
        }
    }

    /** The warning for a member, without its name, if the log of this class of processes cannot be muted. */
    public static Optional<String> warningOfUnmutedLog(Class<?> process) {
        return ProtocolOutput.providerWithoutGate(CODE.get(process))
                .map(provider -> "cannot mute the SLF4J provider " + provider + ", so the log of "
                        + process.getSimpleName() + " may have lines of Earshot's test runs, with invented inputs and"
                        + " decisions; use Logback, Log4j 2 or java.util.logging, or turn the algorithm's logger off");
    }

    /** Whether the code of this class of processes names a logger. */
    public static boolean mayLog(Class<?> process) {
        return CODE.get(process).logs();
    }

    /** Executes the schedule once more, up to a step that throws, and hands over the lines of {@code init}, {@code send} and {@code update}. */
    public static void of(Protocol<?> protocol, Schedule schedule, Consumer<Line> receiver) {
        if (!CODE.get(protocol.type()).printsOrLogs()) {
            return;
        }
        PrintedLines lines = new PrintedLines(receiver);
        Runnable undo = ProtocolOutput.divertThread(lines.written::append);
        try {
            if (schedule.start().isEmpty()) {
                lines.ofInit(protocol, schedule);
            }
            lines.ofRounds(protocol, schedule);
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            // the last line says what the code threw
        } finally {
            undo.run();
        }
    }

    private void ofInit(Protocol<?> protocol, Schedule schedule) {
        RecordedCoins coins = RecordedCoins.replayed(schedule.coins(), 0);
        for (Pid p : PidSet.all(schedule.n())) {
            ProcessHost<?> host = protocol.host(schedule.n(), p, schedule.coordination(), coins);
            ofStep(0, p, "init", () -> host.init(schedule.inputs().get(p.index())));
        }
    }

    private void ofRounds(Protocol<?> protocol, Schedule schedule) {
        Lockstep<?> run = schedule.start(protocol);
        for (HeardOfSets sets : schedule.rounds()) {
            run.intercept((p, operation, step) -> {
                if (sets.stopped().contains(p)) {
                    // that step is made up
                    step.run();
                } else {
                    ofStep(run.round() + 1, p, protocol.roundName(run.round()) + "." + operation, step);
                }
            });
            run.step(sets);
        }
    }

    private void ofStep(int round, Pid process, String name, Runnable step) {
        written.setLength(0);
        try {
            step.run();
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            // the trace lacks this if only a line of a low level throws
            written.append("threw ").append(Thrown.text(e));
            throw e;
        } finally {
            written.toString().lines().forEach(text -> receiver.accept(new Line(round, process, name, text)));
        }
    }
}
