package dev.earshot.runtime.recovery;

import static dev.earshot.runtime.progress.Timestamps.NONE;

import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.runtime.progress.TimeoutFloor;
import dev.earshot.runtime.progress.Timestamps;
import dev.earshot.specs.RoundProcess;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps retries from overloading a group, by five rules.
 *
 * <ol>
 *   <li>A timeout is at least two round trips. So a queue causes no retries.
 *   <li>A member that hears no quorum parks all instances but one. So an outage spoils few.
 *   <li>Afterwards each result wakes two parked instances, the lowest first. So round trips are measured as they grow.
 *   <li>While instances and queues are very long, an instance begins only when another ends. So queues stop growing.
 *   <li>A peer that answers later than a majority is sent no needless results, and one that answers far later is suspected.
 * </ol>
 *
 * <p>A parked instance sets no timer, and a new one sends nothing until it is heard of. All times are nanoseconds.
 *
 * <p>Given a stable network, a live quorum and a load below the capacity, the spare capacity drains a backlog:
 *
 * <ul>
 *   <li>Instances cost what they usually do. By rule 1 a measured queue causes no timeout, and by rule 2 only the instances of
 *       the outage's first moments have lost messages.
 *   <li>Queues are measured in time. By rule 3 the running instances at most double in the time that one takes, and rule 1
 *       leaves room for that. By rule 4 queues stop growing well below the longest timeout.
 *   <li>Every instance is woken. One always runs, so the probes hear each other. A running instance then ends and wakes
 *       another, or it keeps timing out, and after a bounded number of timeouts each further one wakes another. Members wake
 *       in the same order, so they run the same instances.
 * </ul>
 */
public final class FlowControl<P extends RoundProcess<?, ?>> implements Recovery<P>, TimeoutFloor {
    private enum State {
        /** New instances begin at once, and each result wakes two that are still parked. */
        OPEN,
        /** No quorum is heard. One instance runs, and the others are parked. */
        PROBE,
        /** The queues are long. New instances are parked, and each result wakes one. */
        SATURATED
    }

    private static final long SECOND = 1_000_000_000;

    /** No timeout is raised beyond this, as in TCP. */
    static final long LONGEST_TIMEOUT = 60 * SECOND;

    /** Twice the longest round trip for which the default timeout promises progress. */
    private static final long LONG_QUEUE = 4 * SECOND;

    /** A peer that answers so much later than a majority has the messages of a whole instance in its queue. */
    private static final long FAR_BEHIND = SECOND / 4;

    /** Well above what rule 4 lets a coordinator's queue reach, since replacing a busy coordinator adds to the load. */
    private static final long BURIED = 4 * LONG_QUEUE;

    /** So few instances make no queue. They are not measured, and keep the timeouts of their policy. */
    private static final int FEW = 2;

    /** An instance that has had so many timeouts has asked everybody. */
    private static final int ASKED = 2;

    /** After so many timeouts an instance may be one that cannot be decided, and lets another run. */
    private static final int TURN = 16;

    /** So many are woken when a quorum is heard again. */
    private static final int INITIAL_WINDOW = 4;

    private final PacedMember<P> member;
    private final RoundTripMeter trips;
    private final TreeMap<Long, PacedInstance<P>> parked = new TreeMap<>();
    private int undecided;
    private int toWake;
    /** How long the instance that ended last had run. */
    private long lastTook;
    /** Since when no quorum is heard; {@code NONE} unless the member probes. */
    private long cutOffSince = NONE;
    /** The probe whose turn was over last. */
    private long lastProbe = Long.MIN_VALUE;
    /** The longest round trip that a running timeout may rest on. */
    private long peakTrip;
    /** A woken instance may be decided at once, and so come back here. */
    private boolean isWaking;

    /** For a member of a group of n, of which so many may lie. */
    public FlowControl(int n, int liars, PacedMember<P> member) {
        this.member = member;
        this.trips = new RoundTripMeter(n, liars);
    }

    @Override
    public boolean isCutOff() {
        return state() == State.PROBE;
    }

    private State state() {
        if (cutOffSince != NONE) {
            return State.PROBE;
        }
        return lastTook > LONG_QUEUE && hasLongQueues() ? State.SATURATED : State.OPEN;
    }

    private boolean hasLongQueues() {
        return trips.longestQueue(member.clock()) > LONG_QUEUE;
    }

    private boolean isBusy() {
        return member.instanceCount() > FEW;
    }

    /** Rule 1. An undecided instance waits for a majority and for its coordinator. A decided one repeats for the slowest. */
    @Override
    public long nanos(boolean isDecided, int awaited) {
        if (!isBusy()) {
            return 0;
        }
        long now = member.clock();
        long trip = isDecided ? trips.toSlowest(now) : trips.toMajority(now);
        if (awaited != NOBODY && !isBuried(awaited)) {
            trip = Math.max(trip, trips.to(awaited, now));
        }
        peakTrip = Math.max(peakTrip, trip);
        return Math.min(2 * trip, LONGEST_TIMEOUT);
    }

    @Override
    public boolean mayExceed(long timeout) {
        return 2 * trips.bound() > timeout;
    }

    @Override
    public @Nullable PaceReport reportFor(int peer, long clock) {
        Timestamps times = trips.toSend(peer, isBusy(), clock);
        return times == null ? null : new PaceReport(times, null);
    }

    /** Long timeouts follow the round trips down too, as after a pause. */
    @Override
    public void received(int peer, PaceReport report) {
        trips.received(peer, report.timestamps(), member.clock());
        if (peakTrip > SECOND && trips.toSlowest(member.clock()) < peakTrip / 4) {
            peakTrip = 0;
            member.reconsider();
        }
    }

    @Override
    public void starting(PacedInstance<P> it) {
        if (state() != State.OPEN && isAnyRunning()) {
            parked.put(it.number, it);
            it.machine.startDormant();
        }
        resuming(it);
    }

    @Override
    public void resuming(PacedInstance<P> it) {
        it.isUndecided = true;
        it.runningSince = member.clock();
        it.machine.timer().setFloor(this);
        undecided++;
    }

    private boolean isAnyRunning() {
        return undecided > parked.size();
    }

    @Override
    public void update(PacedInstance<P> it) {
        if (it.result != null || it.machine.hasEnded()) {
            remove(it);
        }
    }

    /** Rules 3 and 4. */
    @Override
    public void remove(PacedInstance<P> it) {
        if (!it.isUndecided) {
            return;
        }
        it.isUndecided = false;
        undecided--;
        lastTook = member.clock() - it.runningSince;
        if (it.result != null) {
            cutOffSince = NONE;
        }
        if (!parked.isEmpty()) {
            parked.remove(it.number);
            toWake += switch (state()) {
                case OPEN -> 2;
                case SATURATED -> 1;
                case PROBE -> 0;
            };
        }
    }

    /** Rule 2. Also, instances that cannot be decided must not keep the others parked. */
    @Override
    public void timerRanOut(PacedInstance<P> it) {
        if (it.result != null) {
            return;
        }
        int timeouts = it.machine.timer().expiredTimeouts();
        long since = member.clock() - it.machine.timer().timeout();
        if (state() == State.PROBE) {
            if (timeouts >= TURN && !parked.isEmpty()) {
                lastProbe = it.number;
                park(it);
            }
        } else if (member.lastResultAt() < since) {
            if (timeouts >= ASKED && member.quorumHeardAt() < since) {
                cutOffSince = since;
                member.instances().stream()
                        .filter(other -> other.isUndecided && other.number != it.number)
                        .forEach(this::park);
            } else if (timeouts >= TURN || !hasLongQueues()) {
                toWake++;
            }
        }
    }

    private void park(PacedInstance<P> it) {
        if (parked.put(it.number, it) == null) {
            member.of(it).holdTimeouts(member.clock());
        }
    }

    @Override
    public void schedule() {
        if (!parked.isEmpty() || cutOffSince != NONE) {
            wakeAsAllowed();
        } else {
            toWake = 0;
        }
    }

    private void wakeAsAllowed() {
        if (isWaking) {
            return;
        }
        if (cutOffSince != NONE && member.quorumHeardAt() > cutOffSince) {
            cutOffSince = NONE;
            toWake = INITIAL_WINDOW;
        }
        while (!parked.isEmpty() && (toWake > 0 || !isAnyRunning())) {
            toWake = Math.max(0, toWake - 1);
            wakeNext();
        }
        toWake = 0;
    }

    /** Members wake the lowest number, and so agree without a message. Probes take turns. */
    private void wakeNext() {
        Map.Entry<Long, PacedInstance<P>> nextProbe = state() == State.PROBE ? parked.higherEntry(lastProbe) : null;
        PacedInstance<P> it =
                Objects.requireNonNullElse(nextProbe, parked.firstEntry()).getValue();
        parked.remove(it.number);
        it.runningSince = member.clock();
        it.machine.timer().attempt().renew(member.clock());
        isWaking = true;
        member.of(it).releaseTimeouts(member.clock());
        member.afterEvent(it);
        isWaking = false;
    }

    /** Rule 5. */
    @Override
    public boolean isFarBehind(int peer) {
        return lags(peer, FAR_BEHIND);
    }

    @Override
    public boolean isBuried(int peer) {
        return lags(peer, BURIED);
    }

    private boolean lags(int peer, long nanos) {
        long now = member.clock();
        return trips.bound() > nanos && trips.to(peer, now) - trips.toMajority(now) > nanos;
    }

    @Override
    public void clear() {
        parked.clear();
        trips.clear();
        undecided = 0;
        lastTook = 0;
        peakTrip = 0;
        cutOffSince = NONE;
    }
}
