package dev.earshot.runtime.recovery.window;

import java.util.function.BooleanSupplier;

/**
 * Finds out whether long round trips are queues of the group's making. A network can make any delay look like a queue,
 * but only a real queue grows with the number of instances (N. Cardwell et al., "BBR: congestion-based congestion
 * control", ACM Queue 14(5), 2016).
 *
 * <p>So the recent round trips are taken to have no queue, on trial, and the window may double. If 30 instances do make
 * a queue of 300 ms, 60 make it 300 ms longer. The trial is then undone, and the next one comes later. If round trips
 * stay as they were, the delay was the network's, and the trial stands.
 */
final class GrowthTrial {
    /** A window that has not doubled after this many decisions for each instance has met a queue. */
    private static final int GENERATIONS = 3;

    /** Each trial that is undone multiplies the pause before the next by this, up to the longest multiple. */
    private static final int BACKOFF = 4;

    private static final int LONGEST = 64;

    private final RoundTrips roundTrips;
    private long placesNeeded;
    /** 0 if there is no trial. */
    private long decisionsLeft;

    private int pauses = 1;
    private long endedAt;

    GrowthTrial(RoundTrips roundTrips) {
        this.roundTrips = roundTrips;
    }

    /** The window starts anew. */
    void reset() {
        decisionsLeft = 0;
        pauses = 1;
    }

    /** Whether one may begin, if they are at least this far apart. */
    boolean isDue(long pause, long now) {
        return decisionsLeft == 0 && (pauses == 1 || (now - endedAt) / pauses > pause);
    }

    /**
     * It begins while the group runs so many instances, unless the round trips have just risen.
     *
     * @param largestTimeout no round could wait for a network whose round trips are much longer, so those are queues
     */
    void begin(int running, long largestTimeout, BooleanSupplier hasQueue) {
        roundTrips.takeAsUnloaded(largestTimeout > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : 2 * largestTimeout);
        if (hasQueue.getAsBoolean()) {
            roundTrips.undoUnloaded();
        } else {
            placesNeeded = 2L * running;
            decisionsLeft = (long) GENERATIONS * running;
        }
    }

    /** An instance is decided while others wait. Returns whether that ends a trial, and the trial stands. */
    boolean stands(int places, BooleanSupplier hasQueue, long now) {
        if (places >= placesNeeded) {
            // the round trips show the doubled number only a while later
            decisionsLeft = Math.min(decisionsLeft, placesNeeded / 2 + 1);
        }
        if (decisionsLeft == 0 || --decisionsLeft > 0) {
            return false;
        }
        boolean stands = places >= placesNeeded && !hasQueue.getAsBoolean();
        if (!stands) {
            roundTrips.undoUnloaded();
        }
        decisionsLeft = 0;
        pauses = stands ? 1 : Math.min(LONGEST, BACKOFF * pauses);
        endedAt = now;
        return stands;
    }
}
