package dev.earshot.cli.run;

import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.experiments.run.SingleInstance.Brief;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Simulates consecutive runs on several threads, and hands them out in their order. A run that fails or throws does so
 * when its turn comes, so the caller sees what one thread would have seen.
 */
@NullMarked
final class ParallelRuns<P extends RoundProcess<?, ?>> implements AutoCloseable {
    /** The most runs in one task. */
    private static final int BATCH = 64;

    /** How many tasks are ahead for each thread, so that a long run leaves no thread idle. */
    private static final int TASKS = 8;

    /** Makes runs, on any thread. */
    interface Maker<P extends RoundProcess<?, ?>> {
        /** The run with this number; it ends early if it is to stop. */
        SingleInstance<P> run(int number, BooleanSupplier stop);
    }

    /**
     * A run.
     *
     * @param whole null unless it is run 0 or failing, which are the ones that are shown
     * @param cutShort whether an interruption may have ended it
     */
    record Made<P extends RoundProcess<?, ?>>(
            Brief brief, @Nullable SingleInstance<P> whole, boolean cutShort) {
        boolean isFailing() {
            return whole != null && whole.isFailing();
        }
    }

    /** The runs of a task, and what the one after them threw. */
    private record Batch<P extends RoundProcess<?, ?>>(
            Deque<Made<P>> runs, @Nullable Throwable thrown) {}

    private final Maker<P> maker;
    private final BooleanSupplier interrupted;
    private final int threads;
    private final int size;
    private final int end;
    private final Deque<CompletableFuture<Batch<P>>> tasks = new ArrayDeque<>();
    private final ExecutorService pool;
    private volatile boolean alone;
    private int next;
    private int submitted;

    /** The runs from first to {@code end - 1}. None is made yet. */
    ParallelRuns(Maker<P> maker, int first, int end, int threads, BooleanSupplier interrupted) {
        this.maker = maker;
        this.interrupted = interrupted;
        this.threads = threads;
        this.size = Math.max(1, Math.min(BATCH, (end - first) / threads / BATCH));
        this.end = end;
        this.next = first;
        this.submitted = first;
        this.alone = threads == 1 || end - first <= 1;
        this.pool = Executors.newFixedThreadPool(threads, Daemons.named("earshot-simulation"));
    }

    /** The next run; there must be one, and the last one must not have failed or been cut short. */
    Made<P> next() {
        while (!alone) {
            submit();
            Batch<P> batch = tasks.getFirst().join();
            if (!batch.runs().isEmpty()) {
                next++;
                return batch.runs().removeFirst();
            } else if (batch.thrown() instanceof RuntimeException thrown) {
                throw thrown;
            } else if (batch.thrown() != null) {
                // the heap may have room for one run and not for several
                alone = true;
                tasks.forEach(CompletableFuture::join);
                tasks.clear();
            } else {
                tasks.removeFirst();
            }
        }
        return make(next++, interrupted);
    }

    private void submit() {
        while (tasks.size() < TASKS * threads && submitted < end) {
            int first = submitted;
            int count = Math.min(size, end - first);
            tasks.addLast(CompletableFuture.supplyAsync(() -> batch(first, count), pool));
            submitted += count;
        }
    }

    private Batch<P> batch(int first, int count) {
        Deque<Made<P>> runs = new ArrayDeque<>();
        try {
            while (runs.size() < count && !alone) {
                Made<P> run = make(first + runs.size(), () -> alone || interrupted.getAsBoolean());
                runs.addLast(run);
                if (run.isFailing() || run.cutShort()) {
                    break;
                }
            }
            return new Batch<>(runs, null);
        } catch (RuntimeException | Error e) {
            return new Batch<>(runs, e);
        }
    }

    private Made<P> make(int number, BooleanSupplier stop) {
        SingleInstance<P> run = maker.run(number, stop);
        return new Made<>(run.brief(), number == 0 || run.isFailing() ? run : null, stop.getAsBoolean());
    }

    /** Abandons the runs that were not asked for. */
    @Override
    public void close() {
        alone = true;
        pool.shutdownNow();
    }
}
