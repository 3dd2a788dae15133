package dev.earshot.runtime.instances;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.specs.RoundProcess;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The undecided instances of a member, and the back-pressure that bounds them: a member has {@code most} places, and as
 * many in reserve.
 */
public final class OpenInstances<P extends RoundProcess<?, ?>> {
    private static final Comparator<InstanceId> IN_ORDER =
            Comparator.comparingLong(InstanceId::instance).thenComparingInt(InstanceId::group);

    /** A deserted instance gives way to a new one after this many nanoseconds. */
    private static final long HOPE = 2_000_000_000;

    private final Map<InstanceId, UndecidedInstance<P>> undecided = new LinkedHashMap<>();
    private final int most;
    private final PeerQuotas quotas;
    private final OrphanedInstances orphans;
    private final IntFunction<MemberMachine<P>> machines;
    private long lastCleared;
    private long lastEvicted;

    /** Null until it is computed. */
    private @Nullable InstanceId lowest;

    public OpenInstances(int n, int most, OrphanedInstances orphans, IntFunction<MemberMachine<P>> machines, long now) {
        this.most = most;
        this.quotas = new PeerQuotas(n, most / 2);
        this.orphans = orphans;
        this.machines = machines;
        this.lastCleared = now;
        this.lastEvicted = now;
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
        lowest = null;
    }

    /** Returns whether the instance was open. */
    public boolean remove(UndecidedInstance<P> it) {
        quotas.closed(it.origin);
        orphans.remove(it.name);
        lowest = null;
        return undecided.remove(it.name, it);
    }

    /** Whether the quota of a peer has a place for its shared input. */
    public boolean hasRoomFor(int peer, long instance) {
        return quotas.admits(peer, instance) && undecided.size() < 2L * most;
    }

    /**
     * A member that is full must not stay so for ever. Old instances that others have left or lack give way to later proposals.
     * And an instance below all of its own gets a place of the reserve: members that are full of different instances
     * then meet in the lowest. If the reserve is full too, the highest instance gives way to a later try.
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
        lowest = lowest == null ? Collections.min(undecided.keySet(), IN_ORDER) : lowest;
        if (IN_ORDER.compare(name, lowest) >= 0) {
            return false;
        }
        if (undecided.size() < 2L * most) {
            return true;
        }
        if (now - lastEvicted > HOPE) {
            evictHighest(now);
        }
        return false;
    }

    private void evictHighest(long now) {
        UndecidedInstance<P> highest = Collections.max(values(), Comparator.comparing(it -> it.name, IN_ORDER));
        lastEvicted = now;
        if (now - highest.since > HOPE) {
            machines.apply(highest.name.group()).abandon(highest.name.instance());
        }
    }
}
