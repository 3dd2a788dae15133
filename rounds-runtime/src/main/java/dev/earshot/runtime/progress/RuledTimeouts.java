package dev.earshot.runtime.progress;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;

/**
 * Timeouts with other rules than the default ones. The choice travels with the timeouts because
 * {@link dev.earshot.runtime.policy.RoundPolicy} is a released record.
 */
public record RuledTimeouts(TimeoutPolicy timeouts, RuleSet rules) implements TimeoutPolicy {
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
