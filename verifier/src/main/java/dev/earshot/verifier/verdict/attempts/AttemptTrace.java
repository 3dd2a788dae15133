package dev.earshot.verifier.verdict.attempts;

import dev.earshot.verifier.verdict.attempts.Attempt.Kind;
import dev.earshot.verifier.verdict.attempts.Attempt.Result;
import dev.earshot.verifier.verdict.attempts.Attempt.Stage;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Passes the attempts of one verification to a listener, each with the stage and the part that are being worked on. Any
 * number of threads may add attempts; only the thread of the pipeline enters stages and parts.
 *
 * <p>A task that runs beside the stages takes a {@linkplain #at view with a stage of its own}, so that the stage of an
 * attempt does not depend on timing.
 */
public final class AttemptTrace {
    /** Where the pipeline is. All views share it. */
    private static final class Position {
        volatile Stage stage = Stage.PROOFS;
        volatile String part = "";
    }

    private final Optional<Consumer<Attempt>> listener;
    private final Position position;
    private final Optional<Stage> fixed;
    private final BooleanSupplier isCancelled;

    /** A trace whose listener, if there is one, is called on the thread that has made the attempt. */
    public AttemptTrace(Optional<Consumer<Attempt>> listener) {
        this(listener, new Position(), Optional.empty(), () -> false);
    }

    private AttemptTrace(
            Optional<Consumer<Attempt>> listener,
            Position position,
            Optional<Stage> fixed,
            BooleanSupplier isCancelled) {
        this.listener = listener;
        this.position = position;
        this.fixed = fixed;
        this.isCancelled = isCancelled;
    }

    /** A trace that tells nobody. */
    public static AttemptTrace none() {
        return new AttemptTrace(Optional.empty());
    }

    /** Whether anybody listens, so that it is worth describing an attempt. */
    public boolean isOn() {
        return listener.isPresent();
    }

    /** A view whose attempts belong to this stage, wherever the pipeline is. */
    public AttemptTrace at(Stage stage) {
        return new AttemptTrace(listener, position, Optional.of(stage), isCancelled);
    }

    /** A view in which an attempt without a definite result counts as cancelled once the condition holds. */
    public AttemptTrace cancelledBy(BooleanSupplier condition) {
        return new AttemptTrace(
                listener, position, fixed, () -> isCancelled.getAsBoolean() || condition.getAsBoolean());
    }

    /** Does the work of a stage, and returns to the stage before. */
    public <R> R during(Stage stage, Supplier<R> work) {
        Stage before = position.stage;
        position.stage = stage;
        try {
            return work.get();
        } finally {
            position.stage = before;
        }
    }

    /** Verifies a part of a sequence, and returns to the whole. */
    public <R> R inPart(String part, Supplier<R> work) {
        String before = position.part;
        position.part = part;
        try {
            return work.get();
        } finally {
            position.part = before;
        }
    }

    /** Tells an attempt that has ended. */
    public void add(Kind kind, String name, String subject, Result result, long effort) {
        listener.ifPresent(it -> it.accept(new Attempt(
                fixed.orElse(position.stage),
                kind,
                name,
                subject,
                result.isDefinite || !isCancelled.getAsBoolean() ? result : Result.CANCELLED,
                effort,
                position.part)));
    }
}
