package dev.earshot.runtime.policy;

import dev.earshot.runtime.model.Context;
import dev.earshot.specs.api.Internal;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Timeouts with the synchroniser that acts on them. They travel together, as a {@link RoundPolicy} can gain no component.
 *
 * @hidden
 */
@Internal
@NullMarked
public record SynchronisedTimeouts(TimeoutPolicy timeouts, Function<Context, Synchroniser> synchroniser)
        implements TimeoutPolicy {
    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return timeouts.forProcess(n, roundsPerPhase);
    }

    @Override
    public Timeouts forProcess(Context process, int roundsPerPhase) {
        return timeouts.forProcess(process, roundsPerPhase);
    }

    @Override
    public String toString() {
        return timeouts.toString();
    }
}
