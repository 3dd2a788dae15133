package dev.earshot.cli.run;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.runtime.akka.Decisions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

/**
 * Proposes instances to a group, a bounded number at the same time.
 *
 * @param deadline when to give up, given when the oldest open instance was proposed; in nanoseconds since the start
 * @param stop whether to end now, as if the limit were reached
 */
record Proposer(
        Function<List<Object>, CompletionStage<Decisions<Object>>> group,
        List<Object> inputs,
        int instances,
        int inFlight,
        LongUnaryOperator deadline,
        BooleanSupplier stop) {
    private static final long PATIENCE = TimeUnit.MILLISECONDS.toNanos(50);

    /** Runs all instances, until they have ended, the tally is over, it is told to stop, or the limit is reached. */
    void run(InstanceCounts tally, Console console) throws InterruptedException {
        Semaphore places = new Semaphore(inFlight);
        long start = console.clock().getAsLong();
        int proposed = 0;
        // when the open instances were proposed, by their numbers
        ConcurrentNavigableMap<Integer, Long> open = new ConcurrentSkipListMap<>();
        try (ProgressBar progress = new ProgressBar(console, "instances", instances)) {
            while (!tally.isOver() && !stop.getAsBoolean()) {
                long now = console.clock().getAsLong() - start;
                Map.Entry<Integer, Long> oldest = open.firstEntry();
                if (now >= deadline.applyAsLong(oldest == null ? now : oldest.getValue())) {
                    return;
                }
                boolean all = proposed == instances;
                if (places.tryAcquire(all ? inFlight : 1, PATIENCE, TimeUnit.NANOSECONDS)) {
                    if (all) {
                        return;
                    }
                    int number = proposed++;
                    open.put(number, console.clock().getAsLong() - start);
                    tally.begin();
                    group.apply(inputs).whenComplete((decisions, thrown) -> {
                        try {
                            tally.add(decisions, thrown);
                        } catch (Throwable unreadable) {
                            tally.fail(unreadable);
                        } finally {
                            open.remove(number);
                            places.release();
                        }
                    });
                }
                progress.done(tally.decided());
            }
        }
    }
}
