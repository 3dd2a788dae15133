package dev.earshot.verifier.report;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Place;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the line at which a run throws. A trace keeps the exception's text only, so the run is executed again. */
@NullMarked
final class ThrowingLine {
    private ThrowingLine() {}

    /** The innermost of these lines on the stack of the exception; empty if there is none. */
    static Optional<Place> among(Collection<Place> lines, Trace run) {
        return run.protocol()
                .map(protocol -> thrown(protocol, run.schedule()))
                .flatMap(thrown -> Stream.of(thrown.getStackTrace())
                        .flatMap(frame -> lines.stream().filter(line -> isAt(frame, line)))
                        .findFirst());
    }

    /** The place of an obligation has the outer class where the frame has that of the round. */
    private static boolean isAt(StackTraceElement frame, Place line) {
        return line.line() == frame.getLineNumber() && line.file().equals(frame.getFileName());
    }

    private static @Nullable Throwable thrown(Protocol<?> protocol, Schedule schedule) {
        try {
            Lockstep<?> run = schedule.start(protocol);
            schedule.rounds().forEach(run::step);
            run.checkOutputs();
            return null;
        } catch (StepException | ProtocolException e) {
            return e.getCause();
        }
    }
}
