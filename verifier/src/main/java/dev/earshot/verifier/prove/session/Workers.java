package dev.earshot.verifier.prove.session;

import dev.earshot.specs.ProtocolException;
import dev.earshot.verifier.prove.smt.UnsupportedPlatformException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** The threads of one verification, which report its progress. They do not keep the program alive. */
public final class Workers implements AutoCloseable {
    private final ExecutorService threads;
    private final Told told;
    private final AtomicLong queued = new AtomicLong();

    /** Which tasks a free thread takes first. */
    enum Rank {
        FIRST,
        LATER
    }

    /** Within a rank, tasks begin in the order in which they were queued. */
    private record Queued(Runnable task, Rank rank, long number) implements Runnable, Comparable<Queued> {
        @Override
        public void run() {
            task.run();
        }

        @Override
        public int compareTo(Queued other) {
            return rank == other.rank ? Long.compare(number, other.number) : rank.compareTo(other.rank);
        }
    }

    /** Receives progress reports, from any thread. */
    @FunctionalInterface
    public interface Told {
        /**
         * Something was finished.
         *
         * @param done how many of the tasks known so far are finished
         * @param total how many are known so far
         * @param task what was finished last
         */
        void at(int done, int total, String task);
    }

    /** Creates this many threads. */
    public Workers(int count, Told told) {
        this.threads = new ThreadPoolExecutor(
                count, count, 0, TimeUnit.SECONDS, new PriorityBlockingQueue<>(), Workers::daemon);
        this.told = told;
    }

    /** A thread that has not started. It does not keep the JVM alive, so a solver that hangs can be abandoned. */
    public static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "earshot-verifier");
        thread.setDaemon(true);
        return thread;
    }

    /**
     * The result of each task, in order.
     *
     * @param name what is told when a task is done
     */
    public <T, R> List<R> all(List<T> tasks, Function<T, String> name, Function<T, R> work) {
        AtomicInteger done = new AtomicInteger();
        List<Future<R>> futures = new ArrayList<>();
        for (T task : tasks) {
            futures.add(start(() -> {
                R result = work.apply(task);
                told.at(done.incrementAndGet(), tasks.size(), name.apply(task));
                return result;
            }));
        }
        List<R> results = new ArrayList<>();
        for (Future<R> future : futures) {
            results.add(result(future));
        }
        return results;
    }

    /** Starts a task in the background; {@link #result} waits for it. */
    public <R> Future<R> start(Callable<R> work) {
        FutureTask<R> task = new FutureTask<>(work);
        queue(task, Rank.FIRST);
        return task;
    }

    void queue(Runnable task, Rank rank) {
        threads.execute(new Queued(task, rank, queued.getAndIncrement()));
    }

    /** The result of the task; rethrows its exception. */
    public static <R> R result(Future<R> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            if (e.getCause() instanceof ProtocolException ofAuthor) {
                throw ofAuthor;
            }
            if (e.getCause() instanceof UnsupportedPlatformException ofMachine) {
                throw ofMachine;
            }
            throw new AssertionError("an obligation could not be worked on", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the verification was interrupted", e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
