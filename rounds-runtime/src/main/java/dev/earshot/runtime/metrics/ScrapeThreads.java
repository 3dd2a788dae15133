package dev.earshot.runtime.metrics;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives each HTTP request a thread at once. Beyond {@link #MOST_REQUESTS} the oldest is interrupted, which closes its
 * connection. With Prometheus's own pool, ten stalled requests would block every scrape.
 */
@NullMarked
final class ScrapeThreads extends ThreadPoolExecutor {
    static final int MOST_REQUESTS = 32;

    /** The oldest first. */
    private final Set<Thread> serving = new LinkedHashSet<>();

    ScrapeThreads() {
        super(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), task -> {
            Thread thread = new Thread(task, "earshot-metrics");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    protected synchronized void beforeExecute(Thread thread, Runnable request) {
        serving.add(thread);
        if (serving.size() > MOST_REQUESTS) {
            Thread oldest = serving.iterator().next();
            serving.remove(oldest);
            oldest.interrupt();
        }
    }

    @Override
    protected synchronized void afterExecute(Runnable request, @Nullable Throwable failure) {
        serving.remove(Thread.currentThread());
    }
}
