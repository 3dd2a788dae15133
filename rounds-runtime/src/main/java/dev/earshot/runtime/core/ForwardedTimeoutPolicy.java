package dev.earshot.runtime.core;

import org.jspecify.annotations.NullMarked;

/**
 * A timeout policy under the deprecated interface.
 *
 * @deprecated use {@link dev.earshot.runtime.policy.TimeoutPolicy}
 */
@Deprecated(since = "0.2.0")
@NullMarked
record ForwardedTimeoutPolicy(dev.earshot.runtime.policy.TimeoutPolicy current) implements TimeoutPolicy {
    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        var timeouts = current.forProcess(n, roundsPerPhase);
        return new Timeouts() {
            @Override
            public long nanos(int kind, int expired) {
                return timeouts.nanos(kind, expired);
            }

            @Override
            public long inRound(int round, int kind, int expired) {
                return timeouts.inRound(round, kind, expired);
            }

            @Override
            public void observed(int kind, long nanos) {
                timeouts.observed(kind, nanos);
            }

            @Override
            public void heard(int kind, int from, long nanos) {
                timeouts.heard(kind, from, nanos);
            }

            @Override
            public void ranOut(int kind) {
                timeouts.ranOut(kind);
            }
        };
    }

    @Override
    public String toString() {
        return current.toString();
    }
}
