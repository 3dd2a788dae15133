package dev.earshot.benchmarks.log;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits, between measurements, for what no future announces. */
public final class Await {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private Await() {}

    /** @throws IllegalStateException with the complaint, if the condition does not hold within a minute */
    public static void until(BooleanSupplier condition, Supplier<String> complaint) throws InterruptedException {
        until(PATIENCE, condition, complaint);
    }

    static void until(Duration patience, BooleanSupplier condition, Supplier<String> complaint)
            throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start >= patience.toNanos()) {
                throw new IllegalStateException(complaint.get());
            }
            Thread.sleep(5);
        }
    }
}
