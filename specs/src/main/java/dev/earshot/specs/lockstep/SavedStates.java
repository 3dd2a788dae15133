package dev.earshot.specs.lockstep;

import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All that a {@link Lockstep} remembers between two observed rounds, except who is alive. A claim about one state has the
 * same value wherever these are equal. No array is changed.
 */
@NullMarked
final class SavedStates {
    /**
     * A process that has stopped.
     *
     * @param last its state at the start of the round {@code since}, which it did not execute
     * @param deaf where it has come without hearing anybody, at the start of the round {@code deafUntil}
     */
    record Stopped(StateKey last, int since, StateKey deaf, int deafUntil) {}

    final int round;
    final StateKey[] initial;
    /** A stopped process has the state of its listener here. */
    final StateKey[] now;
    /** Null where a process runs. */
    final @Nullable Stopped[] stopped;

    final boolean isDeafnessAllowed;
    /** They follow from the states. */
    final Optional<?>[] outputs;

    private final int hash;

    SavedStates(
            int round,
            StateKey[] initial,
            StateKey[] now,
            @Nullable Stopped[] stopped,
            boolean isDeafnessAllowed,
            Optional<?>[] outputs) {
        this.round = round;
        this.initial = initial;
        this.now = now;
        this.stopped = stopped;
        this.isDeafnessAllowed = isDeafnessAllowed;
        this.outputs = outputs;
        this.hash = 31 * (31 * (31 * round + StateKey.hash(initial)) + StateKey.hash(now)) + StateKey.hash(stopped);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof SavedStates that
                        && hash == that.hash
                        && round == that.round
                        && isDeafnessAllowed == that.isDeafnessAllowed
                        && Arrays.equals(now, that.now)
                        && Arrays.equals(stopped, that.stopped)
                        && Arrays.equals(initial, that.initial));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
