package dev.earshot.cli.run;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.runtime.akka.Decisions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Proposes instances to a deployed group, a bounded number at the same time.
 *
 * @param limit after how long to give up
 * @param stop whether to end now, as if the limit were reached
 */
record Proposer(
        Function<List<Object>, CompletionStage<Decisions<Object>>> group,
        List<Object> inputs,
        int instances,
        int inFlight,
        Duration limit,
        BooleanSupplier stop) {
    private static final long PATIENCE = TimeUnit.MILLISECONDS.toNanos(50);

    /** Runs all instances, until they have ended, the tally is over, it is told to stop, or the limit is reached. */
    void run(InstanceCounts tally, Console console) throws InterruptedException {
        Semaphore places = new Semaphore(inFlight);
        long start = console.clock().getAsLong();
        int proposed = 0;
        try (ProgressBar progress = new ProgressBar(console, "instances", instances)) {
            while (!tally.isOver() && !stop.getAsBoolean()) {
                if (console.clock().getAsLong() - start >= limit.toNanos()) {
                    return;
                }
                boolean all = proposed == instances;
                if (places.tryAcquire(all ? inFlight : 1, PATIENCE, TimeUnit.NANOSECONDS)) {
                    if (all) {
                        return;
                    }
                    proposed++;
                    tally.begin();
                    group.apply(inputs).whenComplete((decisions, thrown) -> {
                        try {
                            tally.add(decisions, thrown);
                        } catch (Throwable unreadable) {
                            tally.fail(unreadable);
                        } finally {
                            places.release();
                        }
                    });
                }
                progress.done(tally.decided());
            }
        }
    }
}
