package dev.earshot.log.clock.release050;

/** One member's wall clock, as an offset from this member's steady clock. All times are milliseconds. */
final class WallClock {
    /** Readings that differ by no more than this agree. */
    static final long TOLERANCE = 250;
    /** A larger step counts once it has lasted so long, which a late frame or a brief jump does not. */
    static final long SETTLING = 2000;

    boolean isReported;
    private long offset;
    private long candidate;
    private long candidateSince;
    private long risesUntil = Long.MIN_VALUE;

    WallClock(long reading, long now) {
        offset = reading - now;
        candidate = offset;
    }

    long at(long now) {
        return now + offset;
    }

    /** The offset may be too low, so for a while a step forward counts at once. */
    void expectRise(long now) {
        risesUntil = now + SETTLING;
    }

    boolean isSettled(long now) {
        return now >= risesUntil;
    }

    /** Takes a reading, and says whether the clock has just jumped forward. */
    boolean read(long reading, long now) {
        long seen = reading - now;
        long step = seen - candidate;
        candidate = seen;
        if (Math.abs(step) > TOLERANCE) {
            candidateSince = now;
        }
        if (Math.abs(seen - offset) <= TOLERANCE
                || now - candidateSince >= SETTLING
                || (seen > offset && now < risesUntil)) {
            offset = seen;
        }
        return step > TOLERANCE;
    }
}
