package dev.earshot.runtime.identity;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The thread that waits for the fixed runs of an identity.
 *
 * <p>While a thread initialises a class, the JVM blocks every other thread that calls a lambda of that class. The supplier
 * in {@code static final Member M = Member.of(() -> …)…} is such a lambda, so the waiting thread calls it for the runs.
 * The steps stay on the thread of the runs: they may hang, and must not see static fields that have no value yet.
 */
final class WaitingCaller {
    private final BlockingQueue<Runnable> requests = new LinkedBlockingQueue<>();

    /** The classes whose static initialisers the thread is in, the innermost first. */
    final List<Class<?>> initialising = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames -> frames.filter(frame -> frame.getMethodName().equals("<clinit>"))
                    .<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                    .toList());

    /** The algorithm without its claims, whose processes are made by this thread while it {@linkplain #await waits}. */
    <P extends RoundProcess<?, ?>> Protocol<P> making(Protocol<P> protocol) {
        Supplier<P> maker = () -> call(protocol::make);
        return Protocol.of(maker, spec -> {});
    }

    private <T> T call(Supplier<T> code) {
        FutureTask<T> request = new FutureTask<>(code::get);
        requests.add(request);
        try {
            return request.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("nobody waits for these runs", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e);
        }
    }

    /**
     * Serves calls until the result is there. An interrupt does not end the wait, and stays pending.
     *
     * @return empty if the patience has run out
     */
    <T> Optional<T> await(CompletableFuture<T> result, Duration patience) {
        CompletableFuture<?> unused = result.thenRun(() -> requests.add(() -> {}));
        long end = System.nanoTime() + patience.toNanos();
        boolean wasInterrupted = false;
        for (long left = patience.toNanos(); left > 0 && !result.isDone(); left = end - System.nanoTime()) {
            try {
                Runnable request = requests.poll(left, TimeUnit.NANOSECONDS);
                if (request != null) {
                    request.run();
                }
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return result.isDone() ? Optional.of(result.join()) : Optional.empty();
    }
}
