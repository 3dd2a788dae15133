package dev.earshot.runtime.instances;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.specs.RoundProcess;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The undecided instances of a member, and the back-pressure that bounds them: a member has {@code most} places, and as
 * many in reserve. Members that are full of different instances must meet in some, so the reserve is for low numbers.
 */
public final class OpenInstances<P extends RoundProcess<?, ?>> {
    /** A deserted instance gives way to a new one after this many nanoseconds. */
    private static final long HOPE = 2_000_000_000;

    private final Map<InstanceId, UndecidedInstance<P>> undecided = new LinkedHashMap<>();

    /** The names of all in order, from when the member is full until it is half empty; otherwise none. */
    private final NavigableSet<InstanceId> names = new TreeSet<>();

    private final int most;
    private final PeerQuotas quotas;
    private final OrphanedInstances orphans;
    private final IntFunction<MemberMachine<P>> machines;
    private long lastCleared;
    private long lastOverdraft;
    private long places;

    public OpenInstances(int n, int most, OrphanedInstances orphans, IntFunction<MemberMachine<P>> machines, long now) {
        this.most = most;
        this.quotas = new PeerQuotas(n, most / 2);
        this.orphans = orphans;
        this.machines = machines;
        this.lastCleared = now;
        this.lastOverdraft = now;
        this.places = 2L * most;
    }

    public @Nullable UndecidedInstance<P> get(InstanceId name) {
        return undecided.get(name);
    }

    /** The oldest first. */
    public Collection<UndecidedInstance<P>> values() {
        return undecided.values();
    }

    public int size() {
        return undecided.size();
    }

    /** The most instances that proposals may have opened at once. */
    public long places() {
        return places;
    }

    /** Whether only the reserve has places. */
    boolean isFull() {
        return undecided.size() >= most;
    }

    /** Takes no further part in the instance, unless it has a result by now. Its outcome follows at the next flush. */
    void abandon(UndecidedInstance<?> it) {
        MemberMachine<P> machine = machines.apply(it.name.group());
        if (it.equals(undecided.get(it.name)) && machine.result(it.name.instance()) == null) {
            machine.abandon(it.name.instance());
        }
    }

    public void add(UndecidedInstance<P> it) {
        quotas.opened(it.origin, it.name.instance());
        undecided.put(it.name, it);
        if (!names.isEmpty()) {
            names.add(it.name);
        }
    }

    /** Returns whether the instance was open. */
    public boolean remove(UndecidedInstance<P> it) {
        quotas.closed(it.origin);
        orphans.remove(it.name);
        if (names.size() <= most / 2) {
            names.clear();
        } else {
            names.remove(it.name);
        }
        return undecided.remove(it.name, it);
    }

    /** Whether the quota of a peer has a place for its shared input. */
    public boolean hasRoomFor(int peer, long instance) {
        return quotas.admits(peer, instance) && undecided.size() < 2L * most;
    }

    /**
     * Whether a proposal may open the instance. With k places of the reserve left, it must be among the k lowest instances.
     * So a series of low numbers takes at most half of those places, and leaves the rest to still lower ones.
     *
     * <p>A member that is full must not stay so for ever. Old instances that others have left or lack give way to later
     * proposals. If the reserve is full too, the member adds a place for a new lowest instance now and then, unless it is
     * cut off. Abandoning another instance instead could leave that one undecided for good.
     */
    public boolean hasRoom(InstanceId name, boolean admitted, long now) {
        if (undecided.size() < most) {
            return true;
        }
        if (!admitted) {
            return false;
        }
        if (now - lastCleared > HOPE) {
            lastCleared = now;
            for (UndecidedInstance<P> it : undecided.values()) {
                MemberMachine<P> machine = machines.apply(it.name.group());
                if (now - it.since > HOPE
                        && (machine.isDeserted(it.name.instance()) || orphans.isHopeless(it.name, now))) {
                    machine.abandon(it.name.instance());
                }
            }
        }
        long left = 2L * most - undecided.size();
        return left > 0 ? isAmongLowest(name, left) : isAmongLowest(name, 1) && overdraws(now);
    }

    private boolean isAmongLowest(InstanceId name, long count) {
        if (names.isEmpty()) {
            names.addAll(undecided.keySet());
        }
        if (names.higher(name) == null) {
            return false;
        }
        Iterator<InstanceId> lower = names.headSet(name).iterator();
        long rank = 0;
        for (; rank < count && lower.hasNext(); rank++) {
            lower.next();
        }
        return rank < count;
    }

    private boolean overdraws(long now) {
        if (now - lastOverdraft <= HOPE || orphans.isCutOff()) {
            return false;
        }
        lastOverdraft = now;
        places = Math.max(places, undecided.size() + 1L);
        return true;
    }
}
