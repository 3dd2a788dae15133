package dev.earshot.runtime.progress;

import dev.earshot.runtime.policy.TimeoutPolicy;
import java.util.function.IntPredicate;

/**
 * The rounds of a synchronous algorithm, which must hear every live process from the first round on.
 *
 * <p>Invariant: with a timeout T, round r ends at the latest (r + 1)T after the start. A process that has heard all
 * leaves earlier, and keeps that deadline. So if a crash makes another process wait out a round, its next message is
 * still in time.
 *
 * <p>A process whose round has timed out says so. The others then leave it too and count from there, which keeps
 * drifting clocks in step.
 */
final class SynchronousRounds implements TimedRounds {
    private static final double LONGEST = TimeoutPolicy.LONGEST.toNanos();

    private final int liars;
    private final boolean closesEarly;
    /** For each process, the highest round that it has entered after a timeout. */
    private final int[] entered;

    private int round = -1;
    private long deadline;
    /** The rounds that have opened since the deadline was set. */
    private int unarmed;

    /** @param closesEarly whether a round in which all were heard ends before its deadline */
    SynchronousRounds(ProgressRules regime, boolean closesEarly, long now) {
        this.liars = regime.liars();
        this.closesEarly = closesEarly;
        this.entered = new int[regime.n()];
        this.deadline = now;
    }

    @Override
    public boolean isTimed(int number) {
        return true;
    }

    @Override
    public void opened(int number, long now) {
        if (round >= 0 && isOvertaken(now)) {
            deadline = now;
            unarmed = 0;
        }
        round = number;
        unarmed++;
    }

    @Override
    public void timedOutInto(int from, int number) {
        entered[from] = Math.max(entered[from], number);
    }

    @Override
    public void arm(long timeout, long now) {
        // a round that stays open beyond its deadline gets another timeout
        double left = unarmed == 0 && deadline <= now ? timeout : deadline - now + (double) unarmed * timeout;
        deadline = now + (long) Math.min(LONGEST, left);
        unarmed = 0;
    }

    @Override
    public long interval(long now) {
        return Math.max(1, deadline - now);
    }

    @Override
    public boolean tick(long now) {
        return true;
    }

    @Override
    public boolean isComplete(IntPredicate heard, long now) {
        for (int q = 0; q < entered.length; q++) {
            if (!heard.test(q)) {
                return false;
            }
        }
        return closesEarly;
    }

    @Override
    public boolean isOvertaken(long now) {
        int ahead = 0;
        for (int number : entered) {
            ahead += number > round ? 1 : 0;
        }
        return ahead > liars;
    }
}
