package dev.earshot.runtime.wire;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Narrows what the peers demand of a new incarnation. A hello has room for 64 runs of numbers, and names no group. So a
 * peer that has heard of 1, 3 and 5 in group 0 may demand 1 to 5 of all groups. Its pages then name those three.
 *
 * <p>A peer's demand and its pages each cover all instances in which it may have counted a vote of an earlier
 * incarnation, since it makes both after it has retired that one. So does their intersection. A demand without all its
 * pages is barred whole.
 */
@NullMarked
final class BarCollector {
    private static final class Demand {
        final InstanceSet numbers;
        int nextGroup;
        boolean isComplete;
        boolean requestDue = true;

        Demand(InstanceSet numbers) {
            this.numbers = numbers;
            this.isComplete = numbers.runs() == 0;
        }
    }

    private final long incarnation;
    private final InstanceBar bar;
    private final Map<Integer, Demand> demands = new TreeMap<>();

    /** @param bar gets the instances */
    BarCollector(long incarnation, InstanceBar bar) {
        this.incarnation = incarnation;
        this.bar = bar;
    }

    /** A peer has accepted the incarnation, and demands that it stays out of these numbers. */
    void demand(int peer, InstanceSet numbers) {
        Demand demand = demands.get(peer);
        if (demand == null || !demand.numbers.equals(numbers)) {
            if (demand != null) {
                // the peer has lost its journal too
                barWhole(demand);
            }
            demands.put(peer, new Demand(numbers));
        }
    }

    private void barWhole(Demand demand) {
        if (!demand.isComplete) {
            bar.addEverywhere(demand.numbers);
            demand.isComplete = true;
        }
    }

    void receive(int peer, BarMessage.Page page) {
        Demand demand = demands.get(peer);
        if (demand != null && !demand.isComplete && isNext(page, demand)) {
            bar.addWithin(page.heard(), demand.numbers);
            demand.nextGroup = page.nextGroup();
            demand.isComplete = page.nextGroup() == 0;
            demand.requestDue = true;
        }
    }

    /** A page for an earlier incarnation lacks the votes that this one has cast since. */
    private boolean isNext(BarMessage.Page page, Demand demand) {
        return page.incarnation() == incarnation && page.firstGroup() == demand.nextGroup;
    }

    /** Whether the bar covers each demand so far. */
    boolean isComplete() {
        return demands.values().stream().allMatch(it -> it.isComplete);
    }

    /** @param again whether to repeat the requests that were sent before */
    void request(boolean again, ObjIntConsumer<BarMessage> send) {
        demands.forEach((peer, demand) -> {
            if (!demand.isComplete && (demand.requestDue || again)) {
                demand.requestDue = false;
                send.accept(new BarMessage.Request(demand.nextGroup), peer);
            }
        });
    }
}
