package dev.earshot.verifier.prove.smt.watchdog;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs native code that may hang on a separate thread. If it hangs, the thread is abandoned and blocks neither the
 * caller nor JVM exit.
 */
public final class NativeCallWatchdog {
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "earshot-solver");
        thread.setDaemon(true);
        return thread;
    });

    /** By the clock a call gets this many times as long, since a busy machine gives it little of its time. */
    private static final int PATIENCE = 20;

    private static final long SHORTEST_WAIT = Duration.ofMillis(10).toNanos();

    /** Z3 forgets a request to stop that comes before its check, so a waiting caller repeats it this often. */
    private static final long LONGEST_WAIT = Duration.ofMillis(100).toNanos();

    private NativeCallWatchdog() {}

    /**
     * The result of the call; empty if it does not return in time, nor within the grace period after it was asked to
     * stop. The limit is on CPU time, so other load does not matter. A call that blocks for ever is ended much later,
     * by wall-clock time.
     *
     * @param stop asks the call to come back
     */
    public static <T> Optional<T> caught(Callable<T> call, Duration time, Runnable stop, Duration grace) {
        return caught(call, time, stop, grace, () -> {});
    }

    /**
     * As {@link #caught(Callable, Duration, Runnable, Duration)}, with a reminder that runs now and then while the
     * call lasts. If the caller is interrupted, the call is asked to stop and gets its grace period; the interrupt
     * stays set.
     */
    public static <T> Optional<T> caught(
            Callable<T> call, Duration time, Runnable stop, Duration grace, Runnable reminder) {
        Work<T> work = new Work<>(call);
        Future<T> answer = THREADS.submit(work);
        return within(answer, work, time, reminder).or(() -> {
            boolean interrupted = Thread.interrupted();
            try {
                stop.run();
                return within(answer, work, grace, reminder);
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        });
    }

    private static <T> Optional<T> within(Future<T> answer, Work<T> work, Duration time, Runnable reminder) {
        long used = work.used() + time.toNanos();
        long end = System.nanoTime() + PATIENCE * time.toNanos();
        while (true) {
            long left = Math.min(used - work.used(), end - System.nanoTime());
            try {
                return Optional.of(
                        answer.get(Math.max(Math.min(left, LONGEST_WAIT), SHORTEST_WAIT), TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                if (left <= SHORTEST_WAIT) {
                    return Optional.empty();
                }
                reminder.run();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException cause) {
                    throw cause;
                }
                throw new AssertionError("the solver's call failed", e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }
    }

    /** A call that tells how long the processor has worked on it. */
    private static final class Work<T> implements Callable<T> {
        private static final ThreadMXBean TIMES = ManagementFactory.getThreadMXBean();

        private final Callable<T> call;
        private volatile long thread;
        private volatile long start;

        Work(Callable<T> call) {
            this.call = call;
        }

        @Override
        public T call() throws Exception {
            start = time(Thread.currentThread().getId());
            thread = Thread.currentThread().getId();
            return call.call();
        }

        /** In nanoseconds. */
        long used() {
            return thread == 0 ? 0 : time(thread) - start;
        }

        private static long time(long thread) {
            return TIMES.isThreadCpuTimeSupported() ? TIMES.getThreadCpuTime(thread) : System.nanoTime();
        }
    }
}
