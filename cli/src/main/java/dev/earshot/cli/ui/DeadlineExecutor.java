package dev.earshot.cli.ui;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The server's threads. One that waits too long for its client is interrupted, which closes the connection. The JDK's
 * server has such a limit only as a property of the whole JVM.
 */
final class DeadlineExecutor implements Executor, AutoCloseable {
    private static final int THREADS = 64;

    private final Duration patience;
    private final ThreadPoolExecutor pool =
            new ThreadPoolExecutor(0, THREADS, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), DeadlineExecutor::daemon);
    private final ScheduledThreadPoolExecutor clock =
            new ScheduledThreadPoolExecutor(1, DeadlineExecutor::daemon, new ThreadPoolExecutor.DiscardPolicy());

    @SuppressWarnings("ThreadLocalUsage") // the threads end with this object
    private final ThreadLocal<Future<?>> alarm = new ThreadLocal<>();

    DeadlineExecutor(Duration patience) {
        this.patience = patience;
        clock.setRemoveOnCancelPolicy(true);
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "earshot-ui");
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public void execute(Runnable exchange) {
        pool.execute(() -> {
            resume();
            try {
                exchange.run();
            } finally {
                pause();
            }
        });
    }

    /** The present thread begins to wait for its client. */
    void resume() {
        alarm.set(clock.schedule(Thread.currentThread()::interrupt, patience.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** The present thread has work of its own, which may take longer. */
    void pause() {
        alarm.get().cancel(false);
    }

    @Override
    public void close() {
        pool.shutdownNow();
        clock.shutdownNow();
    }
}
