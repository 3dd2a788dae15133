package dev.earshot.cli.log.experiment;

import dev.earshot.cli.console.InputException;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** Virtual time, in nanoseconds. Actions that are due together run in the order in which they were planned. */
final class VirtualTimeScheduler {
    private static final int MOST_EVENTS = 20_000_000;

    private record Event(long time, long number, Runnable action) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private long now;
    private long planned;

    long now() {
        return now;
    }

    void after(long delay, Runnable action) {
        if (++planned > MOST_EVENTS) {
            throw new InputException("a run has more than " + MOST_EVENTS + " events, which is the limit; shorten"
                    + " --duration, or lower --load or --n");
        }
        events.add(new Event(now + Math.min(Math.max(delay, 0), Long.MAX_VALUE - now), planned, action));
    }

    /** Runs for this long or until the condition holds, and says whether it does. */
    boolean run(long duration, BooleanSupplier until) {
        long end = now + duration;
        while (!until.getAsBoolean()) {
            if (events.isEmpty() || events.element().time() > end) {
                now = end;
                return false;
            }
            Event next = events.remove();
            now = next.time();
            next.action().run();
        }
        return true;
    }
}
