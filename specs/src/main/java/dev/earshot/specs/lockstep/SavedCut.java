package dev.earshot.specs.lockstep;

import dev.earshot.specs.api.Internal;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * All that a monitor remembers at one cut of an observed run. Runs that have come to equal cuts are judged alike from
 * there on. Immutable.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class SavedCut {
    /** The first assumption that a run broke, and the round, counted from 0. */
    public record Breach(String assumption, int round) {}

    final SavedStates states;
    final GoodPhaseWatch.Saved goodPhases;
    final @Nullable Breach breach;

    SavedCut(SavedStates states, GoodPhaseWatch.Saved goodPhases, @Nullable Breach breach) {
        this.states = states;
        this.goodPhases = goodPhases;
        this.breach = breach;
    }

    /** The round that starts here, counted from 0. */
    public int round() {
        return states.round;
    }

    /** Whether the running process has these field values. */
    public boolean hasState(int process, @Nullable Object[] values) {
        return states.now[process].has(values);
    }

    /** The output of the process; for a stopped one, its last. */
    public Optional<?> output(int process) {
        return states.outputs[process];
    }

    /** Empty if all rounds so far have kept the assumptions. */
    public Optional<Breach> breach() {
        return Optional.ofNullable(breach);
    }

    /** The first good phases of this termination that were seen from start to goal. */
    public Optional<GoodPhaseWatch.Span> firstGoodPhases(String termination) {
        return Optional.ofNullable(goodPhases.completed().get(termination));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SavedCut that
                && states.equals(that.states)
                && goodPhases.equals(that.goodPhases)
                && Objects.equals(breach, that.breach);
    }

    @Override
    public int hashCode() {
        return 31 * (31 * states.hashCode() + goodPhases.hashCode()) + Objects.hashCode(breach);
    }
}
