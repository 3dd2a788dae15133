package stale;

import dev.earshot.runtime.core.TimeoutPolicy;
import dev.earshot.runtime.core.Timeouts;
import dev.earshot.runtime.notation.Policies;

/** Calls a method whose return type differs in later releases. */
public final class InConstructor implements TimeoutPolicy {
    private final TimeoutPolicy policy = Policies.timeout("20ms");

    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return policy.forProcess(n, roundsPerPhase);
    }
}
