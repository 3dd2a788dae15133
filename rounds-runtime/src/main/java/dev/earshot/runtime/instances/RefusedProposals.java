package dev.earshot.runtime.instances;

import dev.earshot.runtime.wire.InstanceSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The instances in which a member has lately refused a proposal for lack of room. It expects that proposal again, so its
 * peers must not give the instance up. A refusal counts for 30 to 60 s, or a proposer that is gone could keep them full.
 */
final class RefusedProposals {
    private static final long PERIOD_NANOS = 30_000_000_000L;

    /** By group, numbers that cover the refusals of the current period, and of the one before. */
    private Map<Integer, InstanceSet> current = new HashMap<>();

    private Map<Integer, InstanceSet> previous = new HashMap<>();
    private long periodBegan;

    RefusedProposals(long now) {
        this.periodBegan = now;
    }

    void add(InstanceId name) {
        current.computeIfAbsent(name.group(), any -> new InstanceSet()).add(name.instance(), name.instance());
    }

    boolean has(InstanceId name) {
        return has(current, name) || has(previous, name);
    }

    private static boolean has(Map<Integer, InstanceSet> period, InstanceId name) {
        InstanceSet numbers = period.get(name.group());
        return numbers != null && numbers.contains(name.instance(), name.instance());
    }

    void tick(long now) {
        if (now - periodBegan >= PERIOD_NANOS) {
            periodBegan = now;
            previous = current;
            current = new HashMap<>();
        }
    }
}
