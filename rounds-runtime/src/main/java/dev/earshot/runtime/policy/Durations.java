package dev.earshot.runtime.policy;

import dev.earshot.runtime.text.DurationText;
import java.time.Duration;
import java.util.Locale;

/** Times and numbers in the notation of policies. */
final class Durations {
    private Durations() {}

    /** A time in the largest unit of which it is a whole number, as in {@code 5ms}. */
    static String text(Duration time) {
        return DurationText.of(time);
    }

    /** A number, without a fraction if it has none. */
    static String text(double number) {
        return number == Math.rint(number) && Math.abs(number) < 1e15
                ? String.format(Locale.ROOT, "%.0f", number)
                : Double.toString(number);
    }

    /** The time doubled this many times, capped at the maximum. */
    static long doubled(long nanos, int times, long most) {
        return nanos > most >> Math.min(times, 62) ? most : nanos << times;
    }

    static void atLeast(String name, double value, double least) {
        if (!(value >= least) || Double.isInfinite(value)) {
            throw new IllegalArgumentException(name + " must be at least " + text(least) + ", but is " + text(value));
        }
    }

    static void notBelow(String name, Duration most, String lesserName, Duration lesser) {
        TimeoutPolicy.nanos(name, most);
        if (most.compareTo(lesser) < 0) {
            throw new IllegalArgumentException(
                    name + " = " + text(most) + " is below " + lesserName + " = " + text(lesser));
        }
    }
}
