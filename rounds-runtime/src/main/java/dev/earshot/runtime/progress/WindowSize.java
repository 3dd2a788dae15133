package dev.earshot.runtime.progress;

import java.util.Arrays;

/**
 * How many instances a member runs at once while it recovers: enough to keep the group busy, and too few for long
 * queues.
 *
 * <p>The number doubles in each step while that raises the rate, until messages queue. Time in rounds that timed out is no sign of that, since loss
 * and dead coordinators need more places, not fewer. Once messages queue, the number is twice what the rate of decisions
 * needs without queues (after N. Cardwell et al., "BBR: congestion-based congestion control", ACM Queue 14(5), 2016). If
 * 8 places were the most without queues and gave 100 decisions a second, a rate of 150 gets 24. All members see the same
 * decisions, and so choose about the same number.
 *
 * <p>A step takes as long as an instance. On a slow network the number therefore grows by more, up to eightfold.
 */
public final class WindowSize {
    /** The number after an outage. */
    public static final int FEWEST = 2;

    private static final int MOST = 1 << 24;
    private static final int GAIN = 2;
    private static final int HIGHEST_GAIN = 8;

    /** While the rate rises, the number is multiplied by the network's delay in this unit, if that exceeds the gain. */
    private static final double UNIT_NANOS = 40e6;

    /** Messages queue if they take this many times as long as the network's delay. */
    private static final double QUEUED = 1.5;

    /** More places have helped if the rate is this many times the best so far. */
    private static final double GAINED = 1.2;

    /** Without queues the number grows at least by this factor. */
    private static final double PROBE = 1.25;

    /** An outage is likely if nothing is decided for this many times as long as an instance has needed. */
    private static final int OVERDUE = 4;

    /** On a fast network a step lasts as many decisions as there are places, and at least this many. */
    private static final int FEWEST_DECISIONS = 6;

    /** One instance lowers {@link #stay} by at most this part. */
    private static final int DECAY = 8;

    private int places = FEWEST;
    /** The decisions since {@link #since}; -1 until one begins the step. */
    private int decisions = -1;

    private long since;
    private long lastDecision;
    /** For how long recent instances have had their places. */
    private long stay;
    /** How long the rounds of the last instances of this step have waited. */
    private final long[] waits = new long[31];

    private int waitCount;
    /** How long a round waits without queues; 0 if that is not known. */
    private long delay;
    /** Whether this step has the fewest places and new instances, and so may measure the delay anew. */
    private boolean isDelayStale;
    /** Waits of less than half of this are no sign of queues. */
    private long leastTimeout = Long.MAX_VALUE;
    /** The places of the last step without queues, divided by its rate. */
    private double unqueuedLatency;
    /** The least mean time between two decisions in any step. */
    private double leastGap;

    /** The current number. */
    public int places() {
        return places;
    }

    /** Whether there has been no decision for several times as long as an instance has needed. */
    public boolean isOverdue(long now) {
        return places > FEWEST
                && now - lastDecision > OVERDUE * Math.min(stay, Math.max((long) unqueuedLatency, OVERDUE * delay));
    }

    /** Whether instances spend their time on the wire, and not in timeouts or queues. */
    public boolean isNetworkSlow() {
        return delay > GAIN * UNIT_NANOS;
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

    /** The bound begins. Until then the network has had this delay; 0 if that is not known. */
    public void begin(long wait) {
        delay = wait;
    }

    /**
     * An instance with a place has its result.
     *
     * @param stayed for how long it has had its place
     * @param wait how long its rounds have waited on average, if their messages came
     * @param isNew whether it has begun under the bound, and so has not waited for an outage
     */
    public void measured(long stayed, long wait, long firstTimeout, boolean isNew) {
        stay = Math.max(stayed, stay - stay / DECAY);
        leastTimeout = firstTimeout > 0 ? Math.min(leastTimeout, firstTimeout) : leastTimeout;
        waits[waitCount++ % waits.length] = wait;
        isDelayStale = isNew && places == FEWEST;
        delay = delay == 0 ? wait : delay;
    }

    private long medianWait() {
        int count = Math.min(waitCount, waits.length);
        Arrays.sort(waits, 0, count);
        return count == 0 ? 0 : waits[count / 2];
    }

    /** An instance is decided, while others wait for a place. */
    public void decided(long now) {
        lastDecision = now;
        if (++decisions == 0) {
            since = now;
        } else if (now > since && isStepOver(now)) {
            adjust(medianWait(), (double) (now - since) / decisions);
            waitCount = 0;
            decisions = 0;
            since = now;
        }
    }

    private boolean isStepOver(long now) {
        return decisions >= Math.max(FEWEST_DECISIONS, places)
                || (isNetworkSlow() && (decisions >= places || now - since > stay));
    }

    private void adjust(long wait, double gap) {
        if (wait > 0) {
            // a longer wait shows that other members run more instances
            delay = isDelayStale && wait <= gap * places ? wait : Math.min(delay, wait);
        }
        boolean isFirst = places == FEWEST;
        boolean hasGained = isFirst || GAINED * gap < leastGap;
        boolean isQueued = wait > QUEUED * delay && wait > leastTimeout / 2;
        leastGap = isFirst ? gap : Math.min(leastGap, gap);
        double latency = gap * places;
        // more places cannot make an instance faster, so a much shorter time shows that the earlier measure was wrong
        if (isFirst || (hasGained && !isQueued) || GAIN * latency < unqueuedLatency) {
            unqueuedLatency = latency;
        }
        double factor = Math.min(GAIN, GAIN * unqueuedLatency / latency);
        if (!isQueued) {
            factor = hasGained ? GAIN : Math.max(factor, PROBE);
        }
        if (hasGained && isNetworkSlow()) {
            factor = Math.min(HIGHEST_GAIN, delay / UNIT_NANOS);
        }
        places = (int) Math.max(FEWEST, Math.min(MOST, Math.round(factor * places)));
    }
}
