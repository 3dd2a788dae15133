package dev.earshot.runtime.progress;

import dev.earshot.runtime.policy.Synchroniser;
import java.util.function.LongSupplier;

/**
 * Closes quick rounds by default. A process that is far behind catches up at once. One that is a round or two behind
 * has probably seen a message overtake another, so it waits a few message delays first (F. Borran, M. Hutle, N. Santos,
 * A. Schiper, "Swift algorithms for repeated consensus", SRDS 2010).
 */
public final class SwiftPacer implements Synchroniser.Pacer {
    /** The time until a process first lags estimates a message delay. It waits this many times as long. */
    private static final int DELAYS = 10;

    /** A late start or one fast message makes that estimate too low, so it waits at least this part of the timeout. */
    private static final int LEAST_PART = 32;

    /** The range of that minimum, since a timeout may be tiny or infinite. */
    private static final long LEAST_FROM_NANOS = 1_000_000;

    private static final long LEAST_TO_NANOS = 1_000_000_000;

    /** It waits at most this part of the timeout. */
    private static final int PART = 8;

    /** It waits up to this many rounds behind: others may pass through a round without waiting. */
    public static final int LAG = 2;

    private final Synchroniser.Progress progress;
    private final LongSupplier leastWait;
    private long patience;

    /** The round of the others when this one began to wait in its current round; else 0. */
    private int awaited;

    private boolean hasWaited;

    /** Messages of rounds before this one are not waited for. */
    private int overdue;

    /** @param leastWait what earlier instances have needed, however far behind the process is; 0 if none has told */
    public SwiftPacer(Synchroniser.Progress progress, LongSupplier leastWait) {
        this.leastWait = leastWait;
        this.progress = progress;
    }

    @Override
    public void opened() {
        awaited = 0;
        hasWaited = false;
    }

    @Override
    public boolean closes() {
        int lag = progress.highest() - progress.round();
        if (lag > LAG && (leastWait.getAsLong() == 0 || hasWaited || progress.hasTimedOut())) {
            overdue = progress.highest();
        }
        if (progress.hasEnough() || progress.hasTimedOut() || progress.round() < overdue) {
            return true;
        }
        if (lag > 0 && awaited == 0) {
            awaited = progress.highest();
            if (patience == 0) {
                long least = Math.max(LEAST_FROM_NANOS, Math.min(progress.timeout() / LEAST_PART, LEAST_TO_NANOS));
                patience = Math.max(least, DELAYS * progress.elapsed());
            }
            progress.wakeAfter(Math.max(leastWait.getAsLong(), Math.min(patience, 1 + progress.timeout() / PART)));
        }
        return false;
    }

    @Override
    public void woken() {
        overdue = awaited;
        hasWaited = true;
    }

    /** The round up to which the process catches up without a further wait. */
    public int goal() {
        return overdue;
    }
}
