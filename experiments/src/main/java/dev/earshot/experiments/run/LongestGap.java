package dev.earshot.experiments.run;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The longest time between two decisions of a run. Decisions may be reported in any order, so each is kept until no earlier
 * one can follow.
 */
@NullMarked
final class LongestGap {
    /** Fewer decisions are not worth sorting. */
    private static final int BATCH = 1024;

    private long[] pending = new long[16];
    private int count;
    private int settleAt = BATCH;

    /** The start of the measurement, or the last decision that is accounted for. */
    private long previous = Long.MAX_VALUE;

    private long longest;

    /** The measurement starts at this time. Decisions before it do not count. */
    void startAt(long time) {
        previous = time;
    }

    void add(long decidedAt) {
        if (count == pending.length) {
            pending = Arrays.copyOf(pending, 2 * count);
        }
        pending[count++] = decidedAt;
    }

    /** No decision before this time is still to be reported, and the measurement cannot start before it either. */
    void settleBefore(long time) {
        if (count >= settleAt) {
            settle(time);
            settleAt = Math.max(BATCH, 2 * count);
        }
    }

    private void settle(long time) {
        Arrays.sort(pending, 0, count);
        int settled = 0;
        for (; settled < count && pending[settled] < time; settled++) {
            if (pending[settled] >= previous) {
                longest = Math.max(longest, pending[settled] - previous);
                previous = pending[settled];
            }
        }
        count -= settled;
        System.arraycopy(pending, settled, pending, 0, count);
    }

    /** The longest gap in nanoseconds, if the last one lasts until this time; NaN if the measurement has not started. */
    double until(long end) {
        settle(Long.MAX_VALUE);
        return previous == Long.MAX_VALUE ? Double.NaN : (double) Math.max(longest, end - previous);
    }
}
