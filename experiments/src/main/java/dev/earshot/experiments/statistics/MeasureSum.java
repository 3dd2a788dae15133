package dev.earshot.experiments.statistics;

import org.jspecify.annotations.NullMarked;

/**
 * What one run has of a {@link Measure}, whose value is {@code total / count}.
 *
 * @param total the sum of the numbers, or how many events there were
 * @param count how many numbers, instances or rounds there were
 */
@NullMarked
public record MeasureSum(Kind kind, double total, long count) {
    /** What the quotient means. */
    public enum Kind {
        /** The mean of numbers. */
        MEAN,
        /** Events per instance. */
        EVENTS,
        /** The share of rounds with some property. */
        SHARE
    }

    /** The value in this run; NaN if nothing was counted. */
    public double value() {
        return count == 0 ? Double.NaN : total / (double) count;
    }
}
