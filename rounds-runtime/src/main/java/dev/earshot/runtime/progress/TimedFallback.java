package dev.earshot.runtime.progress;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The timed rounds of an instance that quick rounds have not finished.
 *
 * <p>Invariant, once messages take at most Δ and the timeout T exceeds 2Δ: all live processes enter a timed round
 * within Δ of the first. So the first to leave it has heard them all, whether it left early or after T. By then all
 * their messages are under way, and the others leave within Δ, having heard them all too. ADR 0028 has the argument.
 *
 * <p>A round waits for every process that is not silent (F. Borran, M. Hutle, N. Santos, A. Schiper, "Swift algorithms
 * for repeated consensus", SRDS 2010), so it usually takes one message delay.
 */
final class TimedFallback implements TimedRounds {
    /** A timeout has this many timers, on some of which the messages of the round are sent again. */
    private static final int TICKS = 8;

    private static final long NEVER = Long.MAX_VALUE;

    private final ProgressRules regime;
    private final TimedPhaseSchedule blocks;
    private final PeerRounds others;
    private final int self;
    private final int kept;
    private final SilenceDetector silence;
    private final @Nullable MajorityPace majority;
    private final @Nullable NetworkMemory memory;
    private int round;
    private long timeout = NEVER;
    private int ticks;
    /** The timers that have run out since the timeout was set, also those that do not count towards it. */
    private int timers;
    /** Whether the running timer ends the timeout. The clock cannot tell, since a timer may be a little early on it. */
    private boolean isLastTimer;
    /** A period after it fell back, or after a silent process was heard again. */
    private long hopefulUntil = -1;

    private long openedAt;
    /** When a quorum had arrived in the current round, and the least time that this has taken in any round. */
    private long quorumAt = NEVER;

    /** When the meeting round had passed the current one. */
    private long passedAt = NEVER;
    /** Whether that has ended a timeout. The round of a waiting algorithm may stay open, and then has whole ones. */
    private boolean isOverdue;

    private long quickestQuorum = NEVER;
    /** The last round that was complete, and how long it took if that measures the network. */
    private int completed = -1;

    private long lastWait;
    /** Whether a message has been overtaken. Waits may then be those for a repeat, and measure nothing. */
    private boolean hasSeenLoss;

    /**
     * For a process that falls back now.
     *
     * @param kept how many rounds a waiting algorithm can repeat, whose processes catch up round by round; else 0
     * @param memory null unless instances share what they learn
     */
    TimedFallback(
            ProgressRules regime,
            TimedPhaseSchedule blocks,
            PeerRounds others,
            int self,
            int kept,
            SilenceDetector silence,
            @Nullable NetworkMemory memory) {
        this.regime = regime;
        this.blocks = blocks;
        this.others = others;
        this.self = self;
        this.kept = kept;
        this.silence = silence;
        this.memory = memory;
        // the quorum among liars already keeps a minority from running ahead
        this.majority = regime.liars() == 0 && regime.has(RuntimeRule.MAJORITY_PACE)
                ? new MajorityPace(regime.n(), self, others, blocks)
                : null;
    }

    @Override
    public boolean isTimed(int number) {
        return true;
    }

    @Override
    public void opened(int number, long now) {
        if (hopefulUntil < 0) {
            hopefulUntil = number + blocks.period();
            completed = number - 1;
        }
        round = number;
        openedAt = now;
        quorumAt = NEVER;
        passedAt = NEVER;
        isOverdue = false;
    }

    @Override
    public boolean isHopeful() {
        return round < hopefulUntil;
    }

    /** Whether the current round is timed and lies between two blocks, and nothing has changed for a period. */
    boolean isResting() {
        return !isHopeful() && !blocks.contains(round);
    }

    @Override
    public void heard(int from, int number, boolean isNews, long now) {
        if (kept > 0 && number <= round - kept) {
            // it is far behind, and does not hold up this one
            return;
        }
        if (silence.isSilent(from, now)) {
            hopefulUntil = Math.max(round, number) + blocks.period();
        }
        silence.heard(from, number, now);
        if (kept > 0 && isNews && number < round) {
            // it is catching up, and cannot leap
            ticks = 0;
        }
    }

    @Override
    public void arm(long length, long now) {
        timeout = length;
        silence.setTimeout(length);
        timers = 0;
        isLastTimer = false;
        ticks = 0;
    }

    /** At the pace of a majority, the timeout counts from its arrival, and is half a timeout once it has gone on. */
    @Override
    public long interval(long now) {
        long left = passedAt == NEVER || isOverdue ? NEVER : timeout / 2 - (now - passedAt);
        if (ticks >= TICKS && quorumAt != NEVER) {
            left = Math.min(left, timeout - (now - quorumAt));
        }
        isLastTimer = left <= tickNanos();
        return Math.max(1, Math.min(tickNanos(), left));
    }

    private long tickNanos() {
        return (timeout + TICKS - 1) / TICKS;
    }

    @Override
    public boolean tick(long now) {
        // the first tick after the quorum has arrived may come at once, and does not count
        ticks = outnumbersLiars() ? ticks + 1 : -1;
        timers++;
        isOverdue |= isLastTimer && passedAt != NEVER;
        return isLastTimer || (ticks >= TICKS && (majority == null || quorumAt == NEVER || now - quorumAt >= timeout));
    }

    /** Whether a quorum is heard, and has not arrived in the current round. The round then outlasts its timeout. */
    boolean awaitsQuorum(long now) {
        return majority != null
                && quorumAt == NEVER
                && !hasQuorum(q -> false)
                && passedAt == NEVER
                && majority.meetingRound(round, q -> silence.isSilent(q, now)) >= 0;
    }

    /**
     * Repeats make up for loss, but would keep the queues of an overloaded process full. So their pauses double, and a
     * process that lags gets one in each timeout. Until a quorum has arrived it gets two, as it may have been cut off.
     */
    boolean repeatsTo(int process) {
        return timers % TICKS == 0
                || (timers == TICKS / 2 && quorumAt == NEVER)
                || (timers < TICKS
                        && Integer.bitCount(timers) == 1
                        && others.reached(process) >= round - 1
                        && !mayBeUnderWay());
    }

    /** A waiting algorithm already sends a process the rounds that it asks for. */
    boolean welcomes(int process, int number, long now) {
        boolean isLeftBehind = timers > 0 && number < round - 1 && !silence.isHeardSince(process, openedAt);
        boolean wasAway =
                silence.isSilent(process, now) || (timeout != NEVER && !silence.isHeardSince(process, now - timeout));
        return kept == 0 && (isLeftBehind || wasAway);
    }

    /** A message may take half of the timeout, unless an earlier round has shown that the network is faster. */
    private boolean mayBeUnderWay() {
        return timers < TICKS / 2 && timers * tickNanos() / 2 < quickestQuorum;
    }

    /** Among liars, too few processes cannot call the others to their round, so they wait there. */
    private boolean outnumbersLiars() {
        return regime.liars() == 0
                || IntStream.range(0, regime.n())
                                .filter(q -> q == self || others.reached(q) >= round)
                                .count()
                        >= regime.quorum();
    }

    @Override
    public boolean isComplete(IntPredicate heard, long now) {
        if (quorumAt == NEVER && hasQuorum(heard) && outnumbersLiars()) {
            quorumAt = now;
            quickestQuorum = Math.min(quickestQuorum, now - openedAt);
        }
        // a process that misses too many is probably cut off itself, and would rush those that hear it
        if (quorumAt == NEVER) {
            return false;
        }
        boolean waits = false;
        boolean gaveUp = false;
        for (int q = 0; q < regime.n(); q++) {
            if (!isMissing(q, heard)) {
                continue;
            }
            hasSeenLoss |= others.reached(q) > round;
            if (silence.isSilent(q, now)) {
                continue;
            }
            if (silence.missesGrace(q, round, quorumAt, now)) {
                gaveUp = true;
            } else {
                waits = true;
            }
        }
        if (waits) {
            return false;
        }
        remember(heard, gaveUp, now);
        return true;
    }

    private boolean hasQuorum(IntPredicate heard) {
        int arrived = 0;
        for (int q = 0; q < regime.n(); q++) {
            arrived += q == self || heard.test(q) || others.reached(q) >= round ? 1 : 0;
        }
        return arrived >= others.quorum();
    }

    /** Whether the message of the process for the current round has not come, and still may. */
    private boolean isMissing(int process, IntPredicate heard) {
        return process != self
                && !heard.test(process)
                && others.reached(process) <= round + 1
                && (majority == null || !majority.isSkipped(process, round));
    }

    /** A round that follows a timeout, or has given a process up, has waited for an outage and not for a delay. */
    private void remember(IntPredicate heard, boolean gaveUp, long now) {
        if (memory == null || completed == round) {
            return;
        }
        for (int q = 0; q < regime.n(); q++) {
            if (isMissing(q, heard)) {
                memory.missed(q);
            }
        }
        boolean measures = completed == round - 1 && !gaveUp;
        long wait = measures ? now - openedAt : 0;
        if (hasSeenLoss) {
            memory.roundTrip(0);
        } else if (measures) {
            memory.roundTrip(Math.min(timeout, lastWait + wait));
        }
        lastWait = wait;
        completed = round;
    }

    @Override
    public boolean isOvertaken(long now) {
        if (majority == null) {
            return others.target() > round + 1;
        }
        if (round >= majority.goal() && others.target() > round) {
            IntPredicate isSilent = q -> silence.isSilent(q, now);
            int meetingRound = majority.meetingRound(round, isSilent);
            passedAt = meetingRound > round ? Math.min(passedAt, now) : passedAt;
            if (majority.leaps(round, meetingRound, isSilent)) {
                hopefulUntil = majority.goal() + blocks.period();
            }
        }
        return round < majority.goal();
    }

    /** The round up to which the process catches up. */
    int goal() {
        return majority == null ? others.target() : majority.goal();
    }
}
