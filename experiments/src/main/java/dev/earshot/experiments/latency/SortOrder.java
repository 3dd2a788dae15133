package dev.earshot.experiments.latency;

import org.jspecify.annotations.NullMarked;

/** Follows a series of numbers, and tells whether they are sorted. */
@NullMarked
final class SortOrder {
    private double last = Double.NaN;
    private boolean rises;
    private boolean falls;
    private long count;

    void add(double value) {
        rises |= value > last;
        falls |= value < last;
        count += value == last ? 0 : 1;
        last = value;
    }

    /** How many different numbers a sorted series has. */
    long count() {
        return count;
    }

    /** In either direction; false if all are equal. */
    boolean isSorted() {
        return rises != falls;
    }
}
