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
import java.util.stream.Stream;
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
        return run.protocol()
                .map(protocol -> thrown(protocol, run.schedule()))
                .map(Throwable::getStackTrace)
                .filter(stack -> stack.length > 0)
                .map(stack -> Stream.of(stack)
                        .takeWhile(frame -> !frame.getClassName().equals(ThrowingLine.class.getName()))
                        .filter(frame -> LIBRARIES.stream().noneMatch(frame.getClassName()::startsWith))
                        .findFirst()
                        .map(Place::of)
                        .orElse(otherwise));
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
