package dev.earshot.experiments.statistics;

import java.util.Arrays;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects whole numbers from 0 on in bounded memory. The first {@link #EXACT} are kept as they are. After that all go
 * into a histogram, which is accurate to 0.1 %.
 */
@NullMarked
public final class QuantileRecorder {
    /** Quantiles are exact up to this many values. */
    public static final int EXACT = 10_000;

    /** The relative error of a quantile of more values. */
    public static final double ERROR = 0.001;

    static final int DIGITS = 3;
    /** About 36 years in nanoseconds; larger values count as this. */
    static final long LARGEST = 1L << 60;

    private long[] values = new long[1];
    private @Nullable Histogram histogram;
    private long finite;
    private long infinite;
    private long max;
    private double sum;

    /** Without values. */
    public QuantileRecorder() {}

    /** Adds a value, which may be infinite. */
    public void add(double value) {
        if (Double.isInfinite(value)) {
            infinite++;
            return;
        }
        long whole = Math.max(0, Math.min(LARGEST, (long) value));
        if (histogram != null || finite == EXACT) {
            histogram().recordValue(whole);
        } else {
            if (finite == values.length) {
                values = Arrays.copyOf(values, Math.min(EXACT, 4 * values.length));
            }
            values[(int) finite] = whole;
        }
        finite++;
        sum += (double) whole;
        max = Math.max(max, whole);
    }

    /** Adds latencies that never ended, each after this much waiting. */
    public void addUndecided(long count, long waited) {
        infinite += count;
        sum += (double) count * Math.max(0, waited);
    }

    void merge(LatencyHistogram more) {
        more.forEach(histogram()::recordValueWithCount);
        finite += more.decided();
        infinite += more.undecided();
        sum += more.sum();
        max = Math.max(max, more.longestDecided());
    }

    private Histogram histogram() {
        if (histogram == null) {
            histogram = new Histogram(DIGITS);
            Arrays.stream(values, 0, (int) finite).forEach(histogram::recordValue);
            values = new long[0];
        }
        return histogram;
    }

    /** How many values there are. */
    public long count() {
        return finite + infinite;
    }

    /** The smallest value that at least this fraction does not exceed; NaN if there are no values. */
    public double at(double part) {
        if (histogram != null || finite == 0) {
            return latencies().at(part);
        }
        long rank = LatencyHistogram.rank(part, count());
        Arrays.sort(values, 0, (int) finite);
        return rank > finite ? Double.POSITIVE_INFINITY : (double) values[(int) rank - 1];
    }

    /** The values so far. */
    public LatencyHistogram latencies() {
        LatencyHistogram.Builder buckets = new LatencyHistogram.Builder();
        if (histogram == null) {
            Arrays.sort(values, 0, (int) finite);
            for (int i = 0; i < finite; i++) {
                buckets.add(values[i], 1);
            }
        } else {
            histogram
                    .recordedValues()
                    .forEach(it -> buckets.add(it.getValueIteratedTo(), it.getCountAtValueIteratedTo()));
        }
        return buckets.build(infinite, sum, max);
    }
}
