package dev.earshot.runtime.progress;

import java.util.Arrays;

/**
 * How many instances a member runs at once while it recovers: enough to keep the group busy, and too few for long
 * queues.
 *
 * <p>The number doubles while that raises the rate of decisions, and messages take about as long as with the fewest places. Time in rounds that timed
 * out does not count, since loss and dead coordinators need more places, not fewer. Once messages queue, the number
 * follows the rate of decisions: it is twice what that rate needs without queues (after N. Cardwell et al., "BBR:
 * congestion-based congestion control", ACM Queue 14(5), 2016). If 8 places were the most without queues and gave 100
 * decisions a second, a rate of 150 gets 24. All members see the same decisions, and so choose about the same number.
 */
public final class WindowSize {
    /** The number after an outage. */
    public static final int FEWEST = 2;

    private static final int MOST = 1 << 24;
    private static final int GAIN = 2;

    /** Messages queue if they take this many times as long as with the fewest places. */
    private static final double QUEUED = 1.5;

    /** More places have helped if the rate is this many times the best so far. */
    private static final double GAINED = 1.2;

    /** Without queues the number grows by at least this part, unless the rate stays at its best. */
    private static final int PROBE = 8;

    /** An outage is likely if nothing is decided for this many times as long as an instance has needed. */
    private static final int OVERDUE = 4;

    /** A step lasts as many decisions as there are places, and at least this many. */
    private static final int FEWEST_DECISIONS = 6;

    /** How long the last instances of this step have waited for messages. */
    private final long[] waits = new long[31];

    private int waitCount;
    private int places = FEWEST;
    /** The decisions since {@link #since}; -1 until one begins the step. */
    private int decisions = -1;

    private long since;
    private long lastDecision;
    /** The median wait with the fewest places. */
    private long leastWait;
    /** Waits of less than half of this are no sign of queues. */
    private long leastTimeout = Long.MAX_VALUE;
    /** For how long an instance has had its place in the last step, and in the last one without queues. */
    private double latency;

    private double unqueuedLatency;
    /** The least mean time between two decisions in any step. */
    private double leastGap;

    /** The current number. */
    public int places() {
        return places;
    }

    /** Whether there has been no decision for several times as long as an instance has needed. */
    public boolean isOverdue(long now) {
        return places > FEWEST && now - lastDecision > OVERDUE * latency;
    }

    /** What was measured holds no more. */
    public void reset() {
        places = FEWEST;
        interrupt();
    }

    /** The rate does not depend on the number of places at present, as when no instance waits. */
    public void interrupt() {
        decisions = -1;
        waitCount = 0;
    }

    /** An instance with a place has waited this long in the rounds whose messages came. */
    public void waited(long nanos, long firstTimeout) {
        leastTimeout = firstTimeout > 0 ? Math.min(leastTimeout, firstTimeout) : leastTimeout;
        waits[waitCount++ % waits.length] = nanos;
    }

    /** An instance is decided, while others wait for a place. */
    public void decided(long now) {
        lastDecision = now;
        if (++decisions == 0) {
            since = now;
        } else if (decisions >= Math.max(FEWEST_DECISIONS, places) && now > since) {
            adjust(medianWait(), (double) (now - since) / decisions);
            decisions = 0;
            waitCount = 0;
            since = now;
        }
    }

    private long medianWait() {
        int count = Math.min(waitCount, waits.length);
        Arrays.sort(waits, 0, count);
        return count == 0 ? 0 : waits[count / 2];
    }

    private void adjust(long wait, double gap) {
        boolean isFirst = places == FEWEST;
        leastWait = isFirst ? wait : leastWait;
        boolean isQueued = wait > QUEUED * leastWait && wait > leastTimeout / 2;
        boolean hasGained = !isQueued && GAINED * gap < leastGap;
        boolean isSaturated = !isFirst && gap < GAINED * leastGap && leastGap < GAINED * gap;
        leastGap = isFirst ? gap : Math.min(leastGap, gap);
        latency = gap * places;
        // more places cannot make an instance faster, so a much shorter time shows that the earlier measure was wrong
        if (isFirst || hasGained || GAIN * latency < unqueuedLatency) {
            unqueuedLatency = latency;
        }
        long needed = Math.round(GAIN * unqueuedLatency / gap);
        long least = isQueued || isSaturated ? FEWEST : places + 1 + places / PROBE;
        places = (int) Math.min(Math.max(least, needed), Math.min(MOST, GAIN * places));
    }
}
