package dev.earshot.cli.console;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Lets the process exit promptly during long work, as when Ctrl-C is pressed. The work is cancelled, and gets a moment
 * for native code to return or for partial results to be printed.
 */
public final class Interruption {
    /** The process must exit within a second; slow machines can be given more time. */
    private static final long PATIENCE_MILLIS = Long.getLong("earshot.patience.millis", 800);

    /** What may be interrupted. */
    @FunctionalInterface
    public interface Work<T> {
        T get() throws InterruptedException;
    }

    private final Runnable cancel;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Thread hook = new Thread(this::end, "earshot-interruption");

    private Interruption(Runnable cancel) throws InterruptedException {
        this.cancel = cancel;
        register(hook);
    }

    /**
     * Runs the work and returns its result. If the process ends meanwhile, this does not return, since there is nothing
     * left to be done.
     *
     * @param cancel makes the work stop soon
     */
    public static <T> T possible(Runnable cancel, Work<T> work) throws InterruptedException {
        Interruption interruption = new Interruption(cancel);
        try {
            return work.get();
        } finally {
            interruption.stop();
        }
    }

    /**
     * Does the work and prints its result. If the process is told to end meanwhile, the work stops soon and the partial
     * result is printed. Then this does not return, since the caller's exit code could overtake that of the signal.
     *
     * @param cancel makes the work stop soon, with what it has
     */
    public static <T> T told(Runnable cancel, Callable<T> work, Consumer<T> print) throws Exception {
        Interruption interruption = new Interruption(cancel);
        try {
            T result = work.call();
            print.accept(result);
            return result;
        } finally {
            interruption.stop();
        }
    }

    private void end() {
        cancel.run();
        try {
            stopped.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Marks the work as stopped and no longer interruptible. If the process is ending, this does not return. */
    private void stop() throws InterruptedException {
        stopped.countDown();
        if (isEnding(hook)) {
            new CountDownLatch(1).await();
        }
    }

    /** If the process is ending already, this does not return, since no work is to begin. */
    private static void register(Thread hook) throws InterruptedException {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException ending) {
            new CountDownLatch(1).await();
        }
    }

    /** Takes the hook away, unless the process is ending. */
    private static boolean isEnding(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    /**
     * Serves until the service stops by itself, or the process is told to end. The latter is the usual end: the service
     * is stopped, and the exit code is 0.
     */
    public static void serve(Runnable stop, CompletionStage<?> stopped) throws InterruptedException {
        Thread hook = new Thread(
                () -> {
                    CompletableFuture.runAsync(stop)
                            .completeOnTimeout(null, 10, TimeUnit.SECONDS)
                            .join();
                    Runtime.getRuntime().halt(0);
                },
                "earshot-leaving");
        register(hook);
        try {
            stopped.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        } finally {
            isEnding(hook);
        }
    }
}
