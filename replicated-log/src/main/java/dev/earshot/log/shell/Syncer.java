package dev.earshot.log.shell;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the syncs of a store. While they are short, the host's own thread does them after it has sent its frames, which
 * saves two changes of thread. Longer ones go to another thread, so that the host goes on meanwhile.
 */
final class Syncer implements Executor {
    private static final long SHORT_NANOS = 1_000_000;

    private final Executor other;
    private final boolean mayBlock;

    /** A moving average of the time of a task. */
    private final AtomicLong nanos = new AtomicLong();

    /** Only a thread that serves one host may block; that of a local group would sync one member after the other. */
    Syncer(Executor other, boolean mayBlock) {
        this.other = other;
        this.mayBlock = mayBlock;
    }

    @Override
    public void execute(Runnable task) {
        if (mayBlock && nanos.get() < SHORT_NANOS) {
            timed(task);
        } else {
            other.execute(() -> timed(task));
        }
    }

    private void timed(Runnable task) {
        long start = System.nanoTime();
        task.run();
        // another thread may stay in one task for many syncs, and that must not count for long
        long took = Math.min(System.nanoTime() - start, 16 * SHORT_NANOS);
        nanos.addAndGet((took - nanos.get()) / 8);
    }
}
