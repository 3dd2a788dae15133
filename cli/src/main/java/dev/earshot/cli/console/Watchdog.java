package dev.earshot.cli.console;

import dev.earshot.specs.ProcessHost.Heartbeat;
import dev.earshot.specs.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a command whose protocol does not return from a call. Java cannot stop such a call, so the command runs on daemon
 * threads, which are left behind.
 *
 * <p>A thread hangs if every sample of its stack finds it inside the author's code, while no engine begins another call.
 * Samples are counted instead of time, so that a JVM that was suspended is not taken for one that hangs.
 */
@NullMarked
public final class Watchdog {
    private static final String PROPERTY = "earshot.call.seconds";
    private static final long USUAL_SECONDS = 20;

    /** Engines evaluate a claim thousands of times, so one range that takes so long cannot be afforded. */
    private static final long RANGE_SECONDS = 2;

    private static final int SAMPLES_PER_SECOND = 4;

    /** @param frames those that all samples had in common, outermost first */
    private record Suspect(List<StackTraceElement> frames, int samples) {
        /** Whether it stays in one {@code allMatch}, {@code anyMatch} or {@code noneMatch} over a range, within a quantifier of a claim. */
        boolean isInRangeOfClaim() {
            return frames.stream()
                    .dropWhile(it -> !(it.getClassName().startsWith("dev.earshot.")
                            && it.getClassName().contains(".Global")))
                    .anyMatch(it -> it.getClassName().equals("java.util.stream.IntPipeline")
                            && it.getMethodName().equals("forEachWithCancel"));
        }
    }

    private final Predicate<StackTraceElement> isAuthors;
    private final long seconds = Long.getLong(PROPERTY, USUAL_SECONDS);
    private final long rangeSeconds = Long.getLong(PROPERTY, RANGE_SECONDS);
    private final ThreadGroup threads = new ThreadGroup("earshot-command");
    private Map<Thread, Suspect> suspects = Map.of();
    private long beats = Heartbeat.count();
    private boolean interrupted;

    private Watchdog(Predicate<StackTraceElement> isAuthors) {
        this.isAuthors = isAuthors;
    }

    /**
     * The result of the work, or what it throws.
     *
     * @param isAuthors whether a frame is one of the author's code
     * @throws InputException if the work, or a thread that it started, hangs in that code
     */
    public static <T> T call(Predicate<StackTraceElement> isAuthors, Callable<T> work) throws Exception {
        Watchdog watchdog = new Watchdog(isAuthors);
        return watchdog.seconds <= 0 ? work.call() : watchdog.watch(new FutureTask<>(work));
    }

    private <T> T watch(FutureTask<T> task) throws Exception {
        Thread worker = new Thread(threads, task, "earshot-command");
        worker.setDaemon(true);
        worker.start();
        try {
            return awaited(task, worker);
        } finally {
            if (interrupted) {
                // the work may have ended without noticing, and the caller must
                Thread.currentThread().interrupt();
            }
        }
    }

    private <T> T awaited(FutureTask<T> task, Thread worker) throws Exception {
        while (true) {
            try {
                return task.get(1000 / SAMPLES_PER_SECOND, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                Optional<Suspect> hanging = sample();
                if (hanging.isPresent() && !Debugger.isEnabled()) {
                    threads.interrupt();
                    throw new InputException(message(hanging.get()));
                }
            } catch (InterruptedException e) {
                interrupted = true;
                worker.interrupt();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof Exception exception ? exception : e;
            }
        }
    }

    private Optional<Suspect> sample() {
        long earlier = beats;
        beats = Heartbeat.count();
        Map<Thread, Suspect> still = new HashMap<>();
        if (beats == earlier) {
            Thread[] all = new Thread[2 * threads.activeCount() + 1];
            int count = threads.enumerate(all);
            for (Thread thread : Arrays.copyOf(all, count)) {
                still.put(thread, next(thread));
            }
        }
        still.values().removeIf(suspect -> suspect.frames().stream().noneMatch(isAuthors));
        suspects = still;
        return still.values().stream()
                .filter(suspect ->
                        suspect.samples() / SAMPLES_PER_SECOND >= (suspect.isInRangeOfClaim() ? rangeSeconds : seconds))
                .findAny();
    }

    private Suspect next(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        Suspect known = suspects.get(thread);
        List<StackTraceElement> common = new ArrayList<>();
        for (int depth = 0; depth < stack.length; depth++) {
            StackTraceElement frame = stack[stack.length - 1 - depth];
            if (known != null && !isAt(known.frames(), depth, frame)) {
                break;
            }
            common.add(frame);
        }
        return new Suspect(common, known == null ? 1 : known.samples() + 1);
    }

    /** Whether the method of the frame is at this depth; a loop moves between its lines. */
    private static boolean isAt(List<StackTraceElement> frames, int depth, StackTraceElement frame) {
        return depth < frames.size()
                && frames.get(depth).getClassName().equals(frame.getClassName())
                && frames.get(depth).getMethodName().equals(frame.getMethodName());
    }

    private String message(Suspect suspect) {
        StackTraceElement innermost = suspect.frames().stream()
                .filter(isAuthors)
                .reduce((outer, inner) -> inner)
                .orElseThrow();
        if (suspect.isInRangeOfClaim()) {
            return "a claim cannot be judged by executing it: the range at " + ProtocolException.place(innermost)
                    + " has not ended for " + rangeSeconds
                    + " s; end it at a number that stays small, such as a ballot, or raise the limit with the JVM option -D"
                    + PROPERTY + "=SECONDS";
        }
        return "the algorithm's code has not returned for " + seconds + " s, at " + ProtocolException.place(innermost)
                + "; check for an endless loop or wait, or raise the limit with the JVM option -D" + PROPERTY
                + "=SECONDS";
    }
}
