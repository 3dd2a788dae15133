package dev.earshot.log.shell;

import java.util.function.BooleanSupplier;

/**
 * Polls for a moment before a loop sleeps, as long as that pays. Each poll that finds work earns what a sleep and a
 * wake-up would have cost, and each spends the time that it took. Without credit, the loop just sleeps for a while.
 */
final class AdaptiveSpin {
    private static final long WAKE_UP_NANOS = 40_000;
    private static final long LONGEST_NANOS = 300_000;
    private static final long MOST_CREDIT = 2_000_000;
    private static final int SLEEPS = 1024;

    private long credit = MOST_CREDIT;
    private int sleeps;

    /** Whether work has come. Other threads may use the processor meanwhile. */
    @SuppressWarnings("ThreadPriorityCheck") // only speed depends on the yield
    boolean until(BooleanSupplier hasWork) {
        if (sleeps > 0) {
            sleeps--;
            return false;
        }
        long start = System.nanoTime();
        long spent = 0;
        boolean found = hasWork.getAsBoolean();
        while (!found && spent < LONGEST_NANOS) {
            Thread.yield();
            found = hasWork.getAsBoolean();
            spent = System.nanoTime() - start;
        }
        credit = Math.min(MOST_CREDIT, credit - Math.min(spent, 2 * LONGEST_NANOS) + (found ? WAKE_UP_NANOS : 0));
        if (credit < 0) {
            credit = MOST_CREDIT;
            sleeps = SLEEPS;
        }
        return found;
    }
}
