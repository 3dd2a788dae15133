package dev.earshot.runtime.sim;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.Heartbeats;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which heartbeats a simulation runs. Heartbeats never end, but some time after the last other event, further
 * ones show nothing new. So only the beginning and the end of an idle time are simulated, and its middle is skipped.
 */
@NullMarked
final class HeartbeatSchedule<P extends RoundProcess<?, ?>> {
    /** How long heartbeats run after and before other events, beyond twice the patience. */
    private static final long SETTLING = 10_000_000_000L;

    private final List<MemberMachine<P>> members;
    private final Faults faults;
    private final long patience;
    private final long margin;
    private final List<Heartbeats> heartbeats = new ArrayList<>();
    private final Agenda ticks;

    /** When something other than a heartbeat last happened. */
    private long disturbedAt;
    /** That of the faults when the next event was last asked for. */
    private Object linkState;

    /** @param members the live list of the simulation, in which a restart may replace a machine */
    HeartbeatSchedule(List<MemberMachine<P>> members, Faults faults, long patience, long now) {
        this.members = members;
        this.faults = faults;
        this.patience = patience;
        this.margin = SETTLING + 2 * Math.min(patience, Long.MAX_VALUE / 4);
        this.ticks = new Agenda(members.size());
        this.disturbedAt = now;
        this.linkState = faults.linkState();
    }

    /** Makes the heartbeats of the next process. */
    Heartbeats add(ProcessContext<P> context, Faults.Sender links, Heartbeats.Carrier carrier) {
        Heartbeats own = new Heartbeats(context, links, patience, carrier);
        heartbeats.add(own);
        schedule(heartbeats.size() - 1);
        return own;
    }

    Heartbeats of(int process) {
        return heartbeats.get(process);
    }

    /** The next tick of each process, for its instances or its heartbeats. */
    Agenda ticks() {
        return ticks;
    }

    /** Notes when the process wants its next tick. */
    void schedule(int process) {
        ticks.set(process, members.get(process).nextTick());
    }

    /** Something other than a heartbeat has happened. */
    void disturbed(long now) {
        disturbedAt = now;
    }

    /**
     * The time of the next event that is to be simulated.
     *
     * @param other the time of the next event that is no heartbeat
     * @param limit the simulation stops at this time
     */
    long nextEvent(long other, long limit, long now) {
        // the caller may change the links through any reference to the faults
        if (linkState != faults.linkState()) {
            linkState = faults.linkState();
            disturbedAt = now;
        }
        long beat = Math.max(now, ticks.first());
        if (beat >= other) {
            return other;
        }
        boolean isSettled = beat - disturbedAt > margin;
        if (other > limit || other == Long.MAX_VALUE) {
            // only a suspicion can still change something
            return isSettled || !hasLiveInstance() ? other : beat;
        }
        if (isSettled && other - beat > margin) {
            for (int p = 0; p < heartbeats.size(); p++) {
                heartbeats.get(p).skip(other - beat - margin);
                schedule(p);
            }
            return Math.min(other, Math.max(now, ticks.first()));
        }
        return beat;
    }

    private boolean hasLiveInstance() {
        return members.stream().anyMatch(member -> member.live() > 0);
    }
}
