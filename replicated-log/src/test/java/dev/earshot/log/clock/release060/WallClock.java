package dev.earshot.log.clock.release060;

/** One member's wall clock, as an offset from this member's steady clock. All times are milliseconds. */
final class WallClock {
    /** Readings that differ by no more than this agree. */
    static final long TOLERANCE = 250;
    /** A larger step counts once it has lasted so long, which a late frame or a brief jump does not. */
    static final long SETTLING = 2000;

    boolean isReported;

    /** Whether a reading is known to be from after this member's start and its last pause. */
    boolean isFresh;

    /** Whether the last reading agreed with this member's own clock. */
    boolean agrees;

    /** The offset is at most this, however late the frames are. */
    long ceiling = Long.MIN_VALUE;

    /** The offset when the clock was last fresh. */
    long lastFresh = Long.MIN_VALUE;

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

    /** The time by the last reading, even if that does not count yet. */
    long unsettled(long now) {
        return now + candidate;
    }

    /** The latest time that it may show. */
    long atMost(long now) {
        return now + Math.max(Math.max(offset, candidate), ceiling);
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
