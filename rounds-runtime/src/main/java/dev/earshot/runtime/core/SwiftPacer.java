package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.Synchroniser;
import org.jspecify.annotations.NullMarked;

/**
 * The default synchroniser. A process that is two rounds behind catches up at once. One that is a single round behind
 * has probably seen a message overtake another, so it waits a few message delays first (F. Borran, M. Hutle, N. Santos,
 * A. Schiper, "Swift algorithms for repeated consensus", SRDS 2010).
 */
@NullMarked
final class SwiftPacer implements Synchroniser.Pacer {
    /** The time until a process first lags is about two message delays. It waits this many times as long. */
    private static final int DELAYS = 4;

    /** For a process that lags from its start, and has measured no delay. */
    private static final long LEAST_NANOS = 1_000_000;

    /** It waits at most this part of the timeout. */
    private static final int PART = 8;

    private final Synchroniser.Progress progress;
    private long patience;
    private boolean waits;
    private boolean hasWaited;

    SwiftPacer(Synchroniser.Progress progress) {
        this.progress = progress;
    }

    @Override
    public void opened() {
        waits = false;
        hasWaited = false;
    }

    @Override
    public boolean closes() {
        int lag = progress.highest() - progress.round();
        if (progress.hasEnough() || progress.hasTimedOut() || lag > 1 || hasWaited) {
            return true;
        }
        if (lag == 1 && !waits) {
            waits = true;
            if (patience == 0) {
                patience = Math.max(LEAST_NANOS, DELAYS * progress.elapsed());
            }
            progress.wakeAfter(Math.min(patience, 1 + progress.timeout() / PART));
        }
        return false;
    }

    @Override
    public void woken() {
        hasWaited = true;
    }
}
