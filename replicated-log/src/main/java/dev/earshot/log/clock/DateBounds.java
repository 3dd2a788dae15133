package dev.earshot.log.clock;

import dev.earshot.log.clock.MemberClocks.Span;
import java.util.Arrays;
import java.util.Set;

/**
 * What the clocks of one set of voters have shown about the date, in milliseconds since 1970.
 *
 * <p>Invariant: {@code earliest() <= date <= latest()}, if a majority of the clocks is right at each moment.
 *
 * <p>Any majority then holds a right clock. So in a round of {@link MemberClocks}, the date is at least what a majority
 * has reached, and at most what a majority has not passed. With 12:00, 12:00 and 15:00 both are 12:00; if one of the
 * first two is not heard, they are 12:00 and 15:00. Only these conclusions outlast their round, and never a reading.
 * The host's own clock carries them on, and they widen by what it may drift. A later round narrows them, or corrects
 * them if it contradicts them.
 */
final class DateBounds {
    /** A monotonic clock gains or loses at most one part in so many. */
    static final long DRIFT = 1000;

    private static final long UNBOUNDED = Long.MAX_VALUE;

    final Set<String> voters;

    private final MemberClocks clocks;
    private long low = Long.MIN_VALUE / 2;
    private long high = UNBOUNDED;

    /** The highs of the majority that last gave the bounds, in ascending order. One of these clocks was right. */
    private long[] witnesses = {};

    private boolean isSettled;
    private long widenedAt;
    private long firstRound;
    private long version = -1;

    DateBounds(MemberClocks clocks, Set<String> voters) {
        this.clocks = clocks;
        this.voters = voters;
    }

    /** Whether a majority was heard since the start or the last pause. Only then are there two bounds. */
    boolean exist() {
        return high != UNBOUNDED;
    }

    /** Whether a majority gave the bounds after the clocks had settled from the start or the last pause. */
    boolean isSettled() {
        return isSettled;
    }

    long earliest() {
        return clocks.own.least() + low;
    }

    long latest() {
        return clocks.own.most() + high;
    }

    /** The latest date, if the clocks beyond the limit are taken to be wrong. */
    long latestUpTo(long limit) {
        long latest = latest();
        for (int i = witnesses.length - 1; latest > limit; i--) {
            latest = i < 0 ? Math.min(limit, earliest()) : clocks.own.most() + witnesses[i];
        }
        return latest;
    }

    /** Takes in the time that has passed, and what the present round has shown so far. */
    void update() {
        long drift = (clocks.own.least() - widenedAt) / DRIFT;
        if (drift == 0 && version == clocks.version()) {
            return;
        }
        widenedAt += drift * DRIFT;
        low -= drift;
        high += exist() ? drift : 0;
        version = clocks.version();
        if (firstRound != clocks.firstRound()) {
            firstRound = clocks.firstRound();
            high = UNBOUNDED;
        }
        long[] lows = new long[voters.size()];
        long[] highs = new long[voters.size()];
        int count = 0;
        for (String voter : voters) {
            Span span = clocks.span(voter);
            if (span != null) {
                lows[count] = span.low();
                highs[count++] = span.high();
            }
        }
        int majority = voters.size() / 2 + 1;
        if (count >= majority) {
            Arrays.sort(lows, 0, count);
            Arrays.sort(highs, 0, count);
            confineTo(lows[count - majority], highs[majority - 1]);
            witnesses = Arrays.copyOf(highs, majority);
            isSettled = !clocks.isSettling();
        }
    }

    private void confineTo(long reached, long notPassed) {
        long width = clocks.own.most() - clocks.own.least();
        low = Math.max(reached, Math.min(low, notPassed + width));
        high = Math.min(notPassed, Math.max(high, reached - width));
    }
}
