package dev.earshot.specs.lockstep;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.lockstep.ToldResults.ClaimInState;
import java.lang.reflect.Field;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Lets claims see a result at a process without changing any of the author's fields. Safe for threads that have their own
 * process objects.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
interface ResultView<P extends RoundProcess<?, ?>> {
    /** @param holder the process, or the part of it, whose {@code output()} is the result */
    static <P extends RoundProcess<?, ?>> ResultView<P> of(Protocol<P> protocol, SequencePart holder) {
        return DecidingProcess.class.isAssignableFrom(holder.type())
                ? new OfDecision<>(holder)
                : new HookedOutputView<>(protocol, holder);
    }

    /** The claim on states whose processes can be given to {@link #show}; empty if there is a {@link #gap}. */
    Optional<ClaimInState<P>> of(ClaimInState<P> given);

    /** Shows this result at a process that has no output of its own. An empty one ends that. */
    void show(P process, Optional<?> result);

    /** Whether {@link #of} returns what it is given. */
    boolean isInPlace();

    /** Why {@link #of} has failed, if it has. */
    Optional<String> gap();

    /** The decision of a {@link DecidingProcess} is Earshot's own field, so it is simply set. */
    final class OfDecision<P extends RoundProcess<?, ?>> implements ResultView<P> {
        private static final StateField DECISION = new StateField(decision());

        private final SequencePart holder;

        private OfDecision(SequencePart holder) {
            this.holder = holder;
        }

        private static Field decision() {
            try {
                return DecidingProcess.class.getDeclaredField("decision");
            } catch (NoSuchFieldException e) {
                throw new LinkageError("a deciding process has no decision", e);
            }
        }

        @Override
        public Optional<ClaimInState<P>> of(ClaimInState<P> given) {
            return Optional.of(given);
        }

        @Override
        public void show(P process, Optional<?> result) {
            DECISION.set(holder.in(process), result);
        }

        @Override
        public boolean isInPlace() {
            return true;
        }

        @Override
        public Optional<String> gap() {
            return Optional.empty();
        }
    }
}
