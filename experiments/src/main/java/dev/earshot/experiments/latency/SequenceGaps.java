package dev.earshot.experiments.latency;

import java.util.LongSummaryStatistics;
import org.jspecify.annotations.NullMarked;

/** Counts the probes that are missing between the lowest and the highest sequence number: two for 1, 2, 5, 6. */
@NullMarked
final class SequenceGaps {
    private final LongSummaryStatistics numbers = new LongSummaryStatistics();
    private long last;

    void add(long number) {
        numbers.accept(number);
        last = number;
    }

    /** Adds a number of 16 bits, such as those of ping, which begin again after 65,535. */
    void addWrapping(int number) {
        add(seen() == 0 ? number : last + (short) (number - last));
    }

    long seen() {
        return numbers.getCount();
    }

    long missing() {
        return seen() == 0 ? 0 : Math.max(0, numbers.getMax() - numbers.getMin() + 1 - seen());
    }
}
