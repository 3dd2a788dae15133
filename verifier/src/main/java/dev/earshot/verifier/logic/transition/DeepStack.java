package dev.earshot.verifier.logic.transition;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Runs recursions over terms on a large stack, since code with hundreds of consecutive branches yields equally deep
 * terms.
 */
public final class DeepStack {
    private static final long BYTES = 512L << 20;

    private static final ThreadLocal<Set<Class<?>>> INITIALISING = ThreadLocal.withInitial(Set::of);

    private DeepStack() {}

    /** Whether the static initialiser of the class waits for this computation, which so must not wait for the class. */
    public static boolean isAwaitedBy(Class<?> type) {
        return INITIALISING.get().contains(type);
    }

    /**
     * The result of the computation, which is waited for even if the caller is interrupted; the interrupt flag is
     * preserved.
     *
     * @throws RuntimeException what the computation throws, errors too
     */
    public static <T> T call(Supplier<T> computation) {
        Set<Class<?>> initialising = new HashSet<>(INITIALISING.get());
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).forEach(frame -> {
            if (frame.getMethodName().equals("<clinit>")) {
                initialising.add(frame.getDeclaringClass());
            }
        });
        FutureTask<T> task = new FutureTask<>(() -> {
            INITIALISING.set(initialising);
            return computation.get();
        });
        Thread thread = new Thread(null, task, "earshot-deep", BYTES);
        thread.setDaemon(true);
        thread.start();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof Error error) {
                        throw error;
                    }
                    throw (RuntimeException) e.getCause();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
