package dev.earshot.runtime.recovery.window;

import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.AttemptClock;
import dev.earshot.runtime.progress.ProgressState;
import dev.earshot.runtime.recovery.PacedInstance;
import dev.earshot.runtime.recovery.PacedMember;
import dev.earshot.specs.RoundProcess;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Bounds how many undecided instances a member runs while it recovers. The others wait: they set no timer, and a new one
 * sends nothing until another member has begun it. So a backlog costs nothing during an outage, loses no message,
 * and is then decided at the usual cost.
 *
 * <p>The bound begins when an instance takes too long because of an outage or of long queues. The instances with the
 * lowest numbers then have the places, so members agree on them without a message. {@link WindowSize} says how many
 * there are. The bound ends when instances are decided again, none waits, and the queues are short.
 *
 * <p>An instance that cannot be decided must not keep its place from the others. So one that nobody answers ranks behind
 * those that are answered, and one whose turn is over goes behind those that wait at that time. Many such instances
 * look like an outage. So while nothing is decided, the newest instance now and then gets a place as a probe. If it is
 * decided first, all earlier ones rank behind later ones, until one of them is decided. They are then probed
 * in turn, so that a steady load cannot starve them.
 */
final class RetryWindow<P extends RoundProcess<?, ?>> {
    /** The first turn lasts this many timeouts, and each further one twice as many. */
    private static final long TURN = 32;

    /** After this many first timeouts without a decision, a slow network is no explanation. */
    private static final long HOPELESS = 100;

    /** Under a bound, few instances run, and may all be silent for fewer timeouts than this. */
    private static final long PAUSE = 4;

    /** There is a probe at most once in this many first timeouts. */
    private static final long PROBE = 50;

    /** More instances than this, before the first decision after a restart, are a backlog. */
    private static final int BACKLOG = 8;

    /** About so many instances count for {@link #timeoutWait}. */
    private static final int RECENT = 8;

    /** The ranks of instances, the first one first. */
    private enum Rank {
        PROBE,
        /** One of the passed instances, which is tried for all of them. */
        RETRIED,
        USUAL,
        /** A later instance was decided while none of these was. */
        PASSED,
        /** Nobody answers it. */
        ALONE
    }

    /** An undecided instance while there is a bound. Its rank changes only while it is in neither set. */
    private static final class Contender<P extends RoundProcess<?, ?>> {
        final PacedInstance<P> live;
        /** Its number; after a turn, the highest one that was there. */
        long position;

        int turns;
        Rank rank = Rank.USUAL;
        long placedAt;
        /** How many places there were then. */
        int places = WindowSize.FEWEST;
        /** When it got its place, or its first timeout was last put off. */
        long timedFrom;
        /** Whether it has sent nothing before there was a bound. */
        final boolean isNew;

        Contender(PacedInstance<P> live, long now) {
            this.isNew = live.machine.timer().attempt().elapsed(now) == 0;
            this.placedAt = now;
            this.timedFrom = now;
            this.live = live;
            this.position = live.number;
        }
    }

    private final Comparator<Contender<P>> order = Comparator.<Contender<P>, Rank>comparing(it -> it.rank)
            .thenComparingLong(it -> it.position)
            .thenComparingInt(it -> it.turns)
            .thenComparingLong(it -> it.live.number);
    private final TreeSet<Contender<P>> placed = new TreeSet<>(order);
    private final TreeSet<Contender<P>> waiting = new TreeSet<>(order);
    private final Map<PacedInstance<P>, Contender<P>> contenders = new HashMap<>();
    private final PacedMember<P> member;
    private final WindowSize size;
    private final PaceReports reports;

    private boolean isBounded;
    /** An instance that gets a place may be decided at once, and so free it again. */
    private boolean isAssigning;
    /** The instance that was decided last, and whether it has needed a timeout. */
    private long lastDecided = Long.MIN_VALUE;

    private boolean needsTimeouts;
    /** The highest number of any contender. */
    private long highest;
    /** Whether there has been an outage, and no decision since. */
    private boolean isStalled;
    /** The contender that came last, if it is new and has not been a probe. */
    private @Nullable Contender<P> newest;

    private long probeAt;
    private boolean mayHaveBacklog;
    private long restartedAt;

    /** The least first timeout of the instances that have a result; 0 if none has had one. */
    private long leastTimeout;
    /** The mean first timeout of the instances that have lately got a result; one without an expired timeout counts as 0. */
    private long timeoutWait;

    RetryWindow(PacedMember<P> member, WindowSize size, PaceReports reports) {
        this.member = member;
        this.size = size;
        this.reports = reports;
    }

    void noteResult(PacedInstance<P> it) {
        long first = it.machine.timer().attempt().firstTimeout();
        leastTimeout = first > 0 && (leastTimeout == 0 || first < leastTimeout) ? first : leastTimeout;
        timeoutWait += ((it.machine.timer().expiredTimeouts() > 0 ? first : 0) - timeoutWait) / RECENT;
    }

    boolean isBounded() {
        return isBounded;
    }

    private void setBounded(boolean bounded) {
        isBounded = bounded;
        reports.setBounded(bounded);
    }

    /** The member has restarted, and may be given all that was proposed meanwhile. */
    void expectBacklog() {
        mayHaveBacklog = true;
        restartedAt = member.clock();
    }

    /** Whether a new instance has to wait. A bound begins if many come between a restart and the first decision. */
    boolean isFull() {
        mayHaveBacklog &= member.lastResultAt() < restartedAt;
        if (mayHaveBacklog && !isBounded && member.instanceCount() > BACKLOG) {
            mayHaveBacklog = false;
            member.instances()
                    .forEach(it ->
                            size.noteFirstTimeout(it.machine.timer().attempt().firstTimeout()));
            if (size.firstTimeout() <= TimeoutPolicy.LONGEST.toNanos() / HOPELESS) {
                probeAt = member.clock() + PROBE * size.firstTimeout();
                isStalled = true;
                size.outageBegins(0, member.clock());
                setBounded(true);
                member.instances().stream()
                        .filter(it -> it.result == null && it.machine.isRunning())
                        .forEach(this::enter);
                bound();
            }
        }
        return isBounded && placed.size() >= size.places();
    }

    /**
     * The timer of an undecided instance has run out. Returns whether it was set anew, because the instance is only
     * queued behind earlier ones, or waits for its place at other members. A timeout would spoil its first phase.
     */
    boolean putsOffTimeout(PacedInstance<P> it) {
        Contender<P> contender = isBounded ? contenders.get(it) : null;
        if (contender == null
                || !contender.isNew
                || it.machine.timer().expiredTimeouts() > 0
                || it.number < lastDecided
                || member.lastResultAt() <= contender.timedFrom
                || needsTimeouts) {
            return false;
        }
        long now = member.clock();
        size.waitedInVain();
        contender.timedFrom = now;
        it.machine.timer().attempt().restart(now);
        member.setTimerAnew(it, Math.max(it.machine.timer().attempt().firstTimeout(), now - contender.placedAt));
        return true;
    }

    /** How long the rounds of an instance that has timed out are to wait at least, and to learn from at most; or 0. */
    long expectedWait(PacedInstance<P> it) {
        AttemptClock attempt = it.machine.timer().attempt();
        boolean hasQueues = contenders.size() > WindowSize.FEWEST;
        // waits for the stretched timeouts of other members would keep all timeouts stretched
        boolean isStretched = attempt.firstTimeout() > size.firstTimeout();
        long wait = hasQueues || isStretched ? size.expectedWait(attempt.elapsed(member.clock()), member.clock()) : 0;
        return hasQueues || wait <= attempt.firstTimeout() ? wait : 0;
    }

    /** The timer of an undecided instance has run out. The instance may lose its place before it handles that. */
    void timerRanOut(PacedInstance<P> it) {
        size.watch(member.clock());
        size.noteTimeoutWait(timeoutWait);
        size.noteLateness(member.now() - it.deadline);
        AttemptClock attempt = it.machine.timer().attempt();
        long elapsed = attempt.elapsed(member.clock());
        // a load stretches the timeouts, and must not go unnoticed for ten of those
        if (!attempt.hasTakenTooLong(member.clock()) && !ProgressState.hasTakenTooLong(elapsed, leastTimeout)) {
            return;
        }
        boolean isAlone = isAlone(it);
        size.noteFirstTimeout(attempt.firstTimeout());
        size.noteFirstTimeout(leastTimeout);
        if (!isAlone && suggestsOutage(it)) {
            if (isStalled) {
                size.outageLasts(member.clock());
            } else {
                probeAt = member.clock() + PROBE * size.firstTimeout();
                size.outageBegins(runningAtLastResult(), member.clock());
                isStalled = true;
            }
            bound();
        } else if (!isBounded
                && member.instanceCount() > WindowSize.FEWEST
                && size.cutIfLate(member.instanceCount(), member.now() - it.deadline)) {
            bound();
        } else if (size.cutIfQueued(isBounded ? placed.size() : member.instanceCount(), elapsed, member.clock())) {
            bound();
        }
        Contender<P> contender = contenders.get(it);
        if (contender != null && !waiting.isEmpty() && placed.remove(contender)) {
            if (isAlone && contender.rank != Rank.ALONE) {
                // it has cost the others nothing, so a stream of such instances must not keep the window small
                size.decided(contender.places, false, this::running, waiting.size(), member.clock());
            }
            if (isAlone) {
                contender.rank = Rank.ALONE;
            } else if (contender.rank == Rank.PROBE) {
                contender.rank = Rank.USUAL;
            } else if (contender.rank == Rank.RETRIED) {
                contender.rank = Rank.PASSED;
                contender.position = highest;
            }
            if (it.machine.timer().expiredTimeouts() >= TURN << contender.turns) {
                contender.turns++;
                contender.position = highest;
            }
            placed.add(contender);
        }
        assignPlaces();
    }

    /** How many of the undecided instances were running when the last one was decided. */
    private int runningAtLastResult() {
        long now = member.clock();
        return (int) member.instances().stream()
                .filter(it -> it.result == null && !it.machine.timer().attempt().isHeld())
                .filter(it -> now - it.machine.timer().attempt().elapsed(now) <= member.lastResultAt())
                .count();
    }

    /** Whether nothing is decided, and a slow network does not explain that. */
    private boolean suggestsOutage(PacedInstance<P> it) {
        AttemptClock attempt = it.machine.timer().attempt();
        long elapsed = attempt.elapsed(member.clock());
        long timeouts = elapsed / Math.max(1, attempt.firstTimeout());
        if (isRecent(member.lastResultAt(), it) || (isBounded && timeouts < PAUSE)) {
            return false;
        }
        return !isRecent(member.majorityHeardAt(), it)
                || timeouts >= HOPELESS
                || (!isBounded && size.hasGrowingQueue(elapsed, member.clock()));
    }

    /** Whether the instance has long been unanswered, although the member hears from a majority. */
    private boolean isAlone(PacedInstance<P> it) {
        return it.machine.timer().attempt().hasTakenTooLong(member.clock())
                && !it.machine.hasHeardOthers()
                && isRecent(member.majorityHeardAt(), it);
    }

    /** Whether the time lies in the second half of the instance's attempt. */
    private boolean isRecent(long time, PacedInstance<P> it) {
        return time > member.clock() - it.machine.timer().attempt().elapsed(member.clock()) / 2;
    }

    /** Begins the bound if there is none, and makes the instances wait that exceed it. */
    private void bound() {
        if (!isBounded) {
            setBounded(true);
            member.instances().stream().filter(other -> other.result == null).forEach(this::enter);
        }
        while (placed.size() > size.places()) {
            holdLast();
        }
    }

    private void enter(PacedInstance<P> it) {
        Contender<P> contender = new Contender<>(it, member.clock());
        highest = contenders.isEmpty() ? it.number : Math.max(highest, it.number);
        contenders.put(it, contender);
        contender.places = it.machine.timer().attempt().isHeld() ? WindowSize.FEWEST : size.places();
        (it.machine.timer().attempt().isHeld() ? waiting : placed).add(contender);
        newest = contender.isNew ? contender : null;
    }

    /**
     * The timer of a decided instance has run out. Returns whether that only ends its wait for the laggards, so that it
     * has nothing to handle.
     */
    boolean stopsWaiting(PacedInstance<P> it) {
        if (!isBounded || !contenders.containsKey(it)) {
            return false;
        }
        remove(it);
        spareOthers(it);
        return true;
    }

    /**
     * The timer of a decided instance has run out, with or without a bound. Returns whether it was set anew, because the
     * messages of the instance are probably still in a member's queue. Repeats would keep that member behind for good.
     */
    boolean sparesQueues(PacedInstance<P> it) {
        size.noteFirstTimeout(leastTimeout);
        if (!it.machine.isQuiet() || WindowTimer.of(it).lingersLonger() || !size.isOverloaded(member.clock())) {
            return false;
        }
        spareOthers(it);
        return true;
    }

    /** The instance has its result while the member is overloaded. It waits much longer before it sends unasked. */
    private void spareOthers(PacedInstance<P> it) {
        WindowTimer.of(it).lingerLonger();
        member.of(it).restartQuietWait(member.clock());
    }

    WindowSize.Lag lagOf(int process) {
        size.noteFirstTimeout(leastTimeout);
        return size.lagOf(process, member.clock());
    }

    /** The machine of the instance has handled an event, while there is a bound. */
    void update(PacedInstance<P> it) {
        Contender<P> contender = contenders.get(it);
        if (it.result != null || it.machine.hasEnded()) {
            // a quorum at full speed would bury the others, so a place is kept for them, for at most one timeout
            if (contender != null
                    && (waiting.isEmpty()
                            || !size.sparesLaggards()
                            || !it.machine.isAheadOfOthers()
                            || !placed.contains(contender))) {
                finish(it);
            }
        } else if (contender == null) {
            enter(it);
        } else if (contender.rank == Rank.ALONE && it.machine.hasHeardOthers()) {
            setRank(contender, Rank.USUAL);
        }
    }

    private void setRank(Contender<P> contender, Rank rank) {
        TreeSet<Contender<P>> its = placed.contains(contender) ? placed : waiting;
        its.remove(contender);
        contender.rank = rank;
        its.add(contender);
    }

    /** Changes the rank of the contenders that have it, and a lower number. */
    private void setRanks(Rank from, Rank to, long below) {
        for (Contender<P> contender : contenders.values()) {
            if (contender.rank == from && contender.live.number < below) {
                setRank(contender, to);
            }
        }
    }

    /** The instance is decided, which may show whether earlier ones can be. */
    private void reconsiderRanks(Contender<P> decided, boolean hadPlace) {
        if (decided.rank == Rank.PASSED || decided.rank == Rank.RETRIED) {
            setRanks(Rank.PASSED, Rank.USUAL, Long.MAX_VALUE);
        } else if (isStalled && decided.isNew && (decided.rank == Rank.PROBE || !hadPlace)) {
            setRanks(Rank.USUAL, Rank.PASSED, decided.live.number);
        }
    }

    private void finish(PacedInstance<P> it) {
        remove(it);
        if (!waiting.isEmpty() && it.machine.isRunning()) {
            spareOthers(it);
        }
    }

    /** The instance has its result, or has ended. */
    void remove(PacedInstance<P> it) {
        Contender<P> contender = isBounded() ? contenders.remove(it) : null;
        if (contender == null) {
            return;
        }
        newest = newest == contender ? null : newest;
        boolean hadPlace = placed.remove(contender);
        waiting.remove(contender);
        if (it.result == null) {
            return;
        }
        reconsiderRanks(contender, hadPlace);
        size.noteTimeoutWait(timeoutWait);
        isStalled = false;
        lastDecided = it.number;
        needsTimeouts = it.machine.timer().expiredTimeouts() > 0;
        if (hadPlace) {
            size.stayed(member.clock() - contender.placedAt);
        }
        if (hadPlace && !it.machine.hasOutput()) {
            size.caughtUp();
        }
        if (!waiting.isEmpty()) {
            size.decided(contender.places, !hadPlace || isOutrun(), this::running, waiting.size(), member.clock());
        }
    }

    /** Whether another member has begun the first instance that waits here. */
    private boolean isOutrun() {
        return isBegunElsewhere(waiting.first());
    }

    private boolean isBegunElsewhere(Contender<P> waiter) {
        return waiter.isNew && !waiter.live.machine.isDormant();
    }

    private int running() {
        return placed.size()
                + (int) waiting.stream().filter(this::isBegunElsewhere).count();
    }

    /** Gives the places to the instances of the lowest ranks, and ends the bound if it is not needed. */
    void assignPlaces() {
        if (isBounded && !isAssigning) {
            isAssigning = true;
            size.watch(member.clock());
            assign();
            isAssigning = false;
        }
    }

    private void assign() {
        if (isStalled && newest != null && member.clock() >= probeAt && waiting.contains(newest)) {
            setRank(newest, Rank.PROBE);
            newest = null;
            probeAt = member.clock() + PROBE * size.firstTimeout();
        } else if (!isStalled && !waiting.isEmpty() && waiting.last().rank != Rank.USUAL && member.clock() >= probeAt) {
            waiting.stream()
                    .filter(it -> it.rank == Rank.PASSED)
                    .findFirst()
                    .ifPresent(it -> setRank(it, Rank.RETRIED));
            probeAt = member.clock() + PROBE * size.firstTimeout();
        }
        while (!waiting.isEmpty()) {
            if (placed.size() < size.places()) {
                releaseFirst();
            } else if (order.compare(waiting.first(), placed.last()) < 0) {
                holdLast();
            } else if (isOutrun() && !isStalled && size.isIdle(member.clock())) {
                // the instance sends its messages anyway, and without timers here it would time out elsewhere
                size.addPlace();
            } else {
                return;
            }
        }
        if ((!isStalled || placed.isEmpty()) && !size.isOverloaded(member.clock())) {
            clear();
        }
    }

    private void holdLast() {
        Contender<P> last = placed.last();
        if (last.live.result != null) {
            remove(last.live);
            return;
        }
        placed.remove(last);
        waiting.add(last);
        member.of(last.live).holdTimeouts(member.clock());
    }

    private void releaseFirst() {
        Contender<P> first = waiting.first();
        waiting.remove(first);
        if (first.rank != Rank.ALONE && isAlone(first.live)) {
            first.rank = Rank.ALONE;
            waiting.add(first);
            return;
        }
        if (!first.isNew && first.turns == 0 && (first.rank == Rank.USUAL || first.rank == Rank.RETRIED)) {
            // it has spent its time in the outage
            first.live.machine.timer().attempt().renew(member.clock());
        }
        if (first.live.machine.isDormant()) {
            reports.begun(first.live.number);
        }
        placed.add(first);
        first.placedAt = member.clock();
        first.places = size.places();
        first.timedFrom = member.clock();
        long wait = size.expectedWait(0, member.clock());
        WindowTimer timer = WindowTimer.of(first.live);
        timer.expect(wait);
        member.of(first.live).releaseTimeouts(wait, member.clock());
        size.noteLargestTimeout(timer.largestTimeout());
        member.afterEvent(first.live);
    }

    /** Ends the bound. No instance may be waiting, unless all have ended. */
    void clear() {
        placed.clear();
        waiting.clear();
        contenders.clear();
        setBounded(false);
        size.lift();
        isStalled = false;
        newest = null;
    }
}
