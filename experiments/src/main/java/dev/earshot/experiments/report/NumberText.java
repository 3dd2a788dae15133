package dev.earshot.experiments.report;

import dev.earshot.experiments.statistics.Interval;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Rounds the figures of a study, for the terminal and the page alike. */
@NullMarked
public final class NumberText {
    private NumberText() {}

    /** Three digits, or all before the point. */
    public static String number(double value) {
        if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        }
        return value == Math.rint(value) || Math.abs(value) >= 999.5
                ? String.format(Locale.ROOT, "%.0f", value)
                : String.format(Locale.ROOT, "%.3g", value);
    }

    /** A fraction as a percentage, which is 100 only for the whole. */
    public static String percent(double fraction) {
        return hundredths(fraction) + " %";
    }

    /** The same, with its interval. */
    static String percent(Interval fraction) {
        return percent(fraction.estimate()) + " [" + hundredths(fraction.low()) + ", " + number(100 * fraction.high())
                + "]";
    }

    private static String hundredths(double fraction) {
        return number(fraction < 1 ? Math.min(99.9, 100 * fraction) : 100);
    }

    /** Nanoseconds as milliseconds, with the interval if it has a bound. */
    public static String millis(Interval nanos) {
        String estimate = number(nanos.estimate() / 1e6);
        return nanos.isBounded()
                ? estimate + " [" + number(nanos.low() / 1e6) + ", " + number(nanos.high() / 1e6) + "]"
                : estimate;
    }
}
