package dev.earshot.log.shell;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the syncs of a store. While they are short, the host's own thread does them after it has sent its frames, which
 * saves two changes of thread. Longer ones go to another thread, so that the host goes on meanwhile.
 */
final class SyncExecutor implements Executor {
    private static final long SHORT_NANOS = 1_000_000;

    private final Executor other;
    private final HostEventLoop loop;

    /** A moving average of the time of a task. */
    private final AtomicLong nanos = new AtomicLong();

    SyncExecutor(Executor other, HostEventLoop loop) {
        this.other = other;
        this.loop = loop;
    }

    @Override
    public void execute(Runnable task) {
        // the thread of a local group would sync one member after the other, so it leaves the first to another
        if ((loop.hasSockets() || loop.syncsElsewhere.get() > 0) && nanos.get() < SHORT_NANOS) {
            timed(task);
            return;
        }
        loop.syncsElsewhere.incrementAndGet();
        other.execute(() -> {
            try {
                timed(task);
            } finally {
                loop.syncsElsewhere.decrementAndGet();
            }
        });
    }

    private void timed(Runnable task) {
        long start = System.nanoTime();
        task.run();
        // another thread may stay in one task for many syncs, and that must not count for long
        long took = Math.min(System.nanoTime() - start, 16 * SHORT_NANOS);
        nanos.addAndGet((took - nanos.get()) / 8);
    }
}
