package dev.earshot.experiments.stall;

import dev.earshot.specs.Pid;

/**
 * A fault of one process that never ends. Such processes are a minority, and the others must decide without them.
 *
 * @param amount the rate of a clock in per cent; else the nanoseconds of the timeout, or between two restarts
 * @param down how long a restart takes; 0 for the other kinds
 */
public record Quirk(Kind kind, Pid process, long amount, long down) {
    /** What is wrong with the process. */
    public enum Kind {
        /** Its clock is fast or slow. */
        CLOCK,
        /** It has a fixed timeout of its own. */
        TIMEOUT,
        /** It crashes again and again, and comes back with its journal. */
        RESTARTS
    }

    /** As in an experiment file: {@code p4 0.5}, {@code p4 10ms} or {@code restarts(p4, up 800ms, down 200ms)}. */
    String text() {
        return switch (kind) {
            case CLOCK ->
                process + " " + (amount % 100 == 0 ? String.valueOf(amount / 100) : String.valueOf(amount / 100.0));
            case TIMEOUT -> process + " " + Outage.time(amount);
            case RESTARTS ->
                "restarts(" + process + ", up " + Outage.time(amount) + ", down " + Outage.time(down) + ")";
        };
    }
}
