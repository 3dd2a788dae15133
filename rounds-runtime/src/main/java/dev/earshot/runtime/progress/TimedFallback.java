package dev.earshot.runtime.progress;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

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

    /** A live process sends in each round, so two of its messages arrive less than this many timeouts apart. */
    private static final int SILENCE = 2;

    private final ProgressRules regime;
    private final TimedPhaseSchedule blocks;
    private final PeerRounds others;
    private final int self;
    private final int kept;
    private final long[] heardAt;
    private int round;
    private long timeout = Long.MAX_VALUE;
    private int ticks;
    /** The timers that have run out since the timeout was set, also those that do not count towards it. */
    private int timers;
    /** A period after it fell back, or after a silent process was heard again. */
    private long hopefulUntil = -1;

    /**
     * For a process that falls back now.
     *
     * @param kept how many rounds a waiting algorithm can repeat, whose processes catch up round by round; else 0
     */
    TimedFallback(ProgressRules regime, TimedPhaseSchedule blocks, PeerRounds others, int self, int kept, long now) {
        this.regime = regime;
        this.blocks = blocks;
        this.others = others;
        this.self = self;
        this.kept = kept;
        this.heardAt = new long[regime.n()];
        Arrays.fill(heardAt, now);
    }

    @Override
    public boolean isTimed(int number) {
        return blocks.contains(number);
    }

    @Override
    public void opened(int number, long now) {
        round = number;
        hopefulUntil = hopefulUntil < 0 ? number + blocks.period() : hopefulUntil;
    }

    @Override
    public boolean isHopeful() {
        return round < hopefulUntil;
    }

    private boolean isSilent(int process, long now) {
        return (now - heardAt[process]) / SILENCE >= timeout;
    }

    @Override
    public void heard(int from, int number, boolean isNews, long now) {
        if (kept > 0 && number <= round - kept) {
            // it is far behind, and does not hold up this one
            return;
        }
        if (isSilent(from, now)) {
            hopefulUntil = Math.max(round, number) + blocks.period();
        }
        heardAt[from] = now;
        if (kept > 0 && isNews && number < round) {
            // it is catching up, and cannot leap
            ticks = 0;
        }
    }

    @Override
    public void arm(long length, long now) {
        timeout = length;
        timers = 0;
        ticks = 0;
    }

    @Override
    public long interval(long now) {
        return (timeout + TICKS - 1) / TICKS;
    }

    @Override
    public boolean tick() {
        // the first tick after the quorum has arrived may come at once, and does not count
        ticks = hasQuorum() ? ticks + 1 : -1;
        timers++;
        return ticks >= TICKS;
    }

    /**
     * Repeats make up for loss, but would keep the queues of an overloaded process full. So their pauses double, and a
     * process that lags gets one in each timeout.
     */
    boolean repeatsTo(int process) {
        return timers % TICKS == 0
                || (timers < TICKS && Integer.bitCount(timers) == 1 && others.reached(process) >= round - 1);
    }

    /** Among liars, too few processes cannot call the others to their round, so they wait there. */
    private boolean hasQuorum() {
        return regime.liars() == 0
                || IntStream.range(0, regime.n())
                                .filter(q -> q == self || others.reached(q) >= round)
                                .count()
                        >= regime.quorum();
    }

    @Override
    public boolean isComplete(IntPredicate heard, long now) {
        int silent = 0;
        for (int q = 0; q < heardAt.length; q++) {
            if (q != self && !heard.test(q) && others.reached(q) <= round + 1) {
                if (!isSilent(q, now)) {
                    return false;
                }
                silent++;
            }
        }
        // a process that misses half of the group is probably cut off itself, and would rush those that hear it
        return 2 * silent < heardAt.length && hasQuorum();
    }

    @Override
    public boolean isOvertaken() {
        return others.target() > round + 1;
    }
}
