package dev.earshot.experiments.run;

import dev.earshot.experiments.Setting;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the simulated runs of a grid on several threads, and hands them out in the order in which they were added. A run
 * that throws does so when its turn comes, so the caller sees what one thread would have seen.
 *
 * @param <R> what is kept of a run
 */
@NullMarked
public final class RunQueue<R> implements AutoCloseable {
    /** How many runs are ahead for each thread, so that a long run leaves no thread idle. */
    private static final int AHEAD = 64;

    /** A run that any thread can make, also more than once. */
    @FunctionalInterface
    public interface Task<R> {
        /** @param isAbandoned whether nobody will ask for the run, which may then end early */
        R run(BooleanSupplier isAbandoned) throws InterruptedException;
    }

    private record Started<R>(Task<R> task, Future<R> result) {}

    private final int threads;
    private final ExecutorService pool;
    private final Deque<Started<R>> started = new ArrayDeque<>();
    private final Deque<Iterator<Task<R>>> waiting = new ArrayDeque<>();

    /** Whether the caller's thread makes all further runs. */
    private volatile boolean isAlone;

    /** An empty queue that makes so many runs at a time. */
    public RunQueue(int threads) {
        this.threads = threads;
        this.isAlone = threads == 1;
        this.pool = Executors.newFixedThreadPool(threads, Daemons.named("earshot-simulation"));
    }

    /** How many of these threads one JVM may use. Runs that may share state would otherwise depend on the threads. */
    public static int threadsFor(List<Setting> settings, int wanted) {
        return wanted > 1 && settings.stream().map(Setting::protocol).distinct().allMatch(Protocol::sharesNothing)
                ? wanted
                : 1;
    }

    /** Appends runs. They are taken from the iterator as their turn comes near. */
    public void add(Iterator<Task<R>> tasks) {
        waiting.addLast(tasks);
    }

    /** The next run; there must be one. */
    public R next() throws InterruptedException {
        while (!isAlone && started.size() < AHEAD * threads && isAnyWaiting()) {
            Task<R> task = waiting.getFirst().next();
            started.addLast(new Started<>(task, pool.submit(() -> task.run(() -> isAlone))));
        }
        if (started.isEmpty() && isAnyWaiting()) {
            return waiting.getFirst().next().run(() -> false);
        }
        Started<R> first = started.removeFirst();
        if (!isAlone) {
            try {
                return first.result().get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException thrown) {
                    throw thrown;
                }
                // the heap may have room for one run and not for several
                close();
                pool.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            }
        }
        return first.task().run(() -> false);
    }

    private boolean isAnyWaiting() {
        while (!waiting.isEmpty() && !waiting.getFirst().hasNext()) {
            waiting.removeFirst();
        }
        return !waiting.isEmpty();
    }

    /** Abandons the runs that were not asked for. */
    @Override
    public void close() {
        isAlone = true;
        pool.shutdownNow();
    }
}
