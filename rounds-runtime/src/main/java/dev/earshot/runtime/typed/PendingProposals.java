package dev.earshot.runtime.typed;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The proposals that wait for undecided instances. A member cannot tell that an ask has timed out, so those that were
 * repeated are the first to give way.
 *
 * @param <R> a request, which equals only itself
 */
final class PendingProposals<R> {
    private final Map<Long, Deque<R>> byInstance = new HashMap<>();

    /** All but the latest request of each instance, the oldest first. */
    private final Map<R, Deque<R>> repeated = new LinkedHashMap<>();

    void add(long instance, R request) {
        Deque<R> same = byInstance.computeIfAbsent(instance, any -> new ArrayDeque<>(1));
        if (!same.isEmpty()) {
            repeated.put(same.getLast(), same);
        }
        same.add(request);
    }

    Collection<R> removeAll(long instance) {
        Deque<R> same = byInstance.remove(instance);
        if (same == null) {
            return List.of();
        }
        same.forEach(repeated::remove);
        return same;
    }

    /** Removes the request that was repeated longest ago, or returns null if none was. */
    @Nullable
    R removeRepeated() {
        if (repeated.isEmpty()) {
            return null;
        }
        R oldest = repeated.values().iterator().next().removeFirst();
        repeated.remove(oldest);
        return oldest;
    }
}
