package stale;

import dev.earshot.runtime.core.TimeoutPolicy;
import dev.earshot.runtime.core.Timeouts;
import dev.earshot.runtime.notation.Policies;

/** Calls a method whose return type differs in later releases. */
public final class InForProcess implements TimeoutPolicy {
    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return Policies.timeout("20ms").forProcess(n, roundsPerPhase);
    }
}
