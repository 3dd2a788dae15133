package dev.earshot.experiments.latency;

import org.jspecify.annotations.NullMarked;

/** Follows a series of numbers, and tells whether they are sorted. */
@NullMarked
final class SortOrder {
    private double last = Double.NaN;
    private boolean rises;
    private boolean falls;

    void add(double value) {
        rises |= value > last;
        falls |= value < last;
        last = value;
    }

    /** In either direction; false if all are equal. */
    boolean isSorted() {
        return rises != falls;
    }
}
