package dev.earshot.verifier.pipeline;

import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.session.Workers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The costly searches for runs, beside the search for invariants. They are cut short only by a proof of all claims,
 * which leaves them nothing to find. So no verdict depends on which search is faster.
 */
final class LastSearches {
    private final FutureTask<Boolean> task;

    /** Whether they are needless. They wait while it is incomplete. */
    private volatile CompletableFuture<Boolean> needless = CompletableFuture.completedFuture(false);

    /** @param refuted is run, perhaps repeatedly, once a run breaks a claim */
    LastSearches(RunSearches<?> runs, Runnable refuted) {
        Supplier<Boolean> isUndecided = () -> {
            if (!runs.broken().isEmpty()) {
                refuted.run();
            }
            return runs.broken().isEmpty();
        };
        this.task = new FutureTask<>(() -> {
            runs.last(() -> isUndecided.get() && needless.join());
            return isUndecided.get();
        });
    }

    /** Starts them on a thread of their own, since a waiting worker would be lost to the proofs. */
    void start() {
        Workers.daemon(task).start();
    }

    /** Suspends them during the proof, and ends them if it succeeds. */
    <R> R suspendedFor(Supplier<R> proof, Predicate<R> succeeded) {
        needless = new CompletableFuture<>();
        try {
            R result = proof.get();
            needless.complete(succeeded.test(result));
            return result;
        } finally {
            needless.complete(true);
        }
    }

    /** Runs them unless they have started, and waits for their end. */
    boolean findNothing() {
        task.run();
        return Workers.result(task);
    }
}
