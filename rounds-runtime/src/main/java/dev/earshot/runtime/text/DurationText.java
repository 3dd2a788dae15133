package dev.earshot.runtime.text;

import java.time.Duration;

/** Writes times as users write them. */
public final class DurationText {
    private static final String[] UNITS = {"ms", "us"};
    private static final long[] NANOS = {1_000_000, 1_000};

    /** Nanoseconds of a longer time may not fit in a {@code long}. */
    private static final long LONGEST_EXACT_SECONDS = 9_000_000_000L;

    private DurationText() {}

    /** A time in the largest unit of which it is a whole number, as in {@code 5ms}; whole seconds beyond centuries. */
    public static String of(Duration time) {
        long seconds = time.toSeconds();
        if (time.toNanosPart() == 0 || seconds > LONGEST_EXACT_SECONDS || seconds < -LONGEST_EXACT_SECONDS) {
            return seconds + "s";
        }
        long nanos = time.toNanos();
        for (int i = 0; i < UNITS.length; i++) {
            if (nanos % NANOS[i] == 0) {
                return nanos / NANOS[i] + UNITS[i];
            }
        }
        return nanos + "ns";
    }
}
