package dev.earshot.log.clock;

import java.util.function.LongSupplier;

/**
 * What a host can tell from its own two clocks about the time that has passed. All times are milliseconds.
 *
 * <p>Invariant: between two readings, {@link #least} gains no more than real time. {@link #most} gains no less, unless
 * there was a <i>pause</i>: the monotonic clock has skipped a long time, or the wall clock has departed from it. A suspend
 * cannot be told from a jump of the wall clock, so both are pauses.
 */
final class OwnClock {
    private static final long MILLI = 1_000_000;

    /** The two clocks differ by this much for their resolution alone. */
    private static final long JITTER = 20;

    /** Smaller departures only widen the bounds, until they add up to this. */
    private static final long PAUSE = 1000;

    private final LongSupplier nanos;
    private final LongSupplier millis;
    private final long longestGap;
    private long monotonic;
    private long countedNanos;
    private long wall;
    private long offset;
    private long departed;
    private long jump;

    /** @param longestGap the milliseconds between two readings beyond which the monotonic clock is not believed */
    OwnClock(LongSupplier nanos, LongSupplier millis, long longestGap) {
        this.nanos = nanos;
        this.millis = millis;
        this.longestGap = longestGap * MILLI;
        monotonic = nanos.getAsLong();
        wall = millis.getAsLong();
        offset = wall;
    }

    /** Reads both clocks, and says whether there was a pause since the last reading. */
    boolean read() {
        long gap = nanos.getAsLong() - monotonic;
        monotonic += gap;
        wall = millis.getAsLong();
        boolean isBelieved = gap >= 0 && gap <= longestGap;
        countedNanos += isBelieved ? gap : 0;
        long step = wall - least() - offset;
        if (Math.abs(step) > JITTER) {
            offset += step;
            departed += Math.abs(step);
        }
        if (isBelieved && departed <= PAUSE) {
            return false;
        }
        departed = 0;
        jump = isBelieved ? Math.max(0, step) : 0;
        return true;
    }

    /** The wall clock at the last reading. */
    long wall() {
        return wall;
    }

    long least() {
        return countedNanos / MILLI;
    }

    long most() {
        return least() + departed;
    }

    /** How far the wall clock has jumped forward in the last pause. */
    long jump() {
        return jump;
    }
}
