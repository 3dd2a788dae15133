package dev.earshot.verifier.report;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Place;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the line at which a run throws. A trace keeps the exception's text only, so the run is executed again. */
@NullMarked
final class ThrowingLine {
    private static final List<String> LIBRARIES = List.of("java.", "jdk.", "sun.", "dev.earshot.specs.");

    private ThrowingLine() {}

    /**
     * The innermost line of the author's code on the stack of the exception. Empty if the run gives no stack.
     *
     * @param otherwise for an exception that Earshot throws after that code has returned
     */
    static Optional<Place> of(Trace run, Place otherwise) {
        return stack(run).map(stack -> authorsLine(stack).orElse(otherwise));
    }

    /** The same, and empty if that code is not on the stack. */
    static Optional<Place> of(Trace run) {
        return stack(run).flatMap(ThrowingLine::authorsLine);
    }

    private static Optional<List<StackTraceElement>> stack(Trace run) {
        return run.protocol()
                .map(protocol -> thrown(protocol, run.schedule()))
                .map(thrown -> List.of(thrown.getStackTrace()))
                .filter(stack -> !stack.isEmpty());
    }

    private static Optional<Place> authorsLine(List<StackTraceElement> stack) {
        return stack.stream()
                .takeWhile(frame -> !frame.getClassName().equals(ThrowingLine.class.getName()))
                .filter(frame -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
                .findFirst()
                .map(Place::of);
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
