package dev.earshot.runtime.node;

import dev.earshot.runtime.akka.cluster.MemberLog;
import dev.earshot.runtime.wire.Daemons;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The one thread that touches the state of a member. Other threads hand it tasks. Any exception on it stops the member.
 * An interrupt does not: users' callbacks run here, and may leave the flag set.
 */
final class MemberThread {
    /** The work around the tasks. A turn runs all tasks that are waiting. */
    interface Turns {
        void begin();

        /** Returns the latest time for the next turn. */
        long finish();

        /** The last turn is over. The failure is null if the member was closed. */
        void release(Throwable failure);
    }

    private final int self;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final Set<CompletableFuture<?>> awaited = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private volatile Thread thread;
    private volatile boolean stopping;

    MemberThread(int self) {
        this.self = self;
    }

    void start(Turns turns) {
        thread = Daemons.named("earshot-member").newThread(() -> run(turns));
        thread.start();
    }

    private void run(Turns turns) {
        Throwable failure = null;
        try {
            for (long next = System.nanoTime(); !stopping; ) {
                next = turn(turns, next);
            }
        } catch (Throwable thrown) {
            failure = thrown;
        }
        try {
            cancel();
            clearInterrupt();
            turns.release(failure);
        } finally {
            if (failure == null) {
                stopped.complete(null);
            } else {
                MemberLog.warn("p" + self + " stops", failure);
                stopped.completeExceptionally(failure);
            }
        }
    }

    /** Cancels all open questions and accepts no new ones. */
    void cancel() {
        stopping = true;
        awaited.forEach(future -> future.cancel(false));
    }

    /** Gives the time of the next turn. */
    private long turn(Turns turns, long due) {
        Runnable first = awaitTask(due);
        turns.begin();
        if (first != null) {
            first.run();
        }
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
        clearInterrupt();
        return turns.finish();
    }

    /** Returns null if none has come. */
    private Runnable awaitTask(long due) {
        try {
            return tasks.poll(due - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException ignored) {
            return null;
        }
    }

    /** Call this after a user's code has run on the member's thread, so that the carrier and other callbacks see no flag. */
    static void clearInterrupt() {
        var unused = Thread.interrupted();
    }

    boolean isStopping() {
        return stopping;
    }

    void execute(Runnable task) {
        tasks.add(task);
    }

    /**
     * Runs the task on this thread. The task must complete the future. The future is cancelled if the member stops
     * first.
     */
    <T> CompletableFuture<T> later(Consumer<CompletableFuture<T>> task) {
        CompletableFuture<T> future = new CompletableFuture<>();
        awaited.add(future);
        future.whenComplete((value, thrown) -> awaited.remove(future));
        if (stopping) {
            future.cancel(false);
        } else {
            tasks.add(() -> task.accept(future));
        }
        return future;
    }

    <T> CompletableFuture<T> ask(Supplier<T> question) {
        return later(future -> future.complete(question.get()));
    }

    CompletableFuture<Void> stopped() {
        return stopped;
    }

    void close() {
        stopping = true;
        tasks.add(() -> {});
        if (Thread.currentThread() != thread) {
            stopped.exceptionally(failure -> null).join();
        }
    }
}
