package dev.earshot.experiments.processes;

import dev.earshot.runtime.wire.Daemons;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs an author's code, which may not terminate, on a thread that can be abandoned. */
final class Patience implements AutoCloseable {
    private final ExecutorService thread = Executors.newSingleThreadExecutor(Daemons.named("earshot-replay"));

    /** Whether the code returned in time. After one timeout, no more code is run. What it throws is thrown here. */
    boolean ends(Runnable code, Duration within) {
        if (isLost()) {
            return false;
        }
        try {
            CompletableFuture.runAsync(code, thread)
                    .orTimeout(within.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                close();
                return false;
            }
            throw e.getCause() instanceof RuntimeException thrown ? thrown : e;
        }
    }

    boolean isLost() {
        return thread.isShutdown();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
