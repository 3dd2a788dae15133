package dev.earshot.experiments.run;

import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The course of a run over its duration, as sums in intervals of equal length. */
@NullMarked
public final class TimeSeries {
    /** The number of intervals. */
    public static final int INTERVALS = 60;

    private static final String VERSION = "t1";

    /** What is summed in each interval, in the stored order. Times are in nanoseconds. */
    public enum Sum {
        /** Instances that were proposed or due. */
        PROPOSED,
        /** Their latencies; infinite if one is undecided. */
        LATENCY,
        /** Instances that were decided. */
        DECIDED,
        /** Timeouts that rounds were given. */
        ARMED,
        /** The lengths of these timeouts. */
        TIMEOUT
    }

    private static final int SUMS = Sum.values().length;

    private final double[] sums;

    TimeSeries() {
        this(new double[INTERVALS * SUMS]);
    }

    private TimeSeries(double[] sums) {
        this.sums = sums;
    }

    /** Adds to the interval at this fraction of the duration, if there is one. */
    void add(double when, Sum sum, double value) {
        if (when >= 0 && when < 1) {
            int interval = (int) (when * INTERVALS);
            sums[interval * SUMS + sum.ordinal()] += value;
        }
    }

    /** A sum of an interval, which is counted from 0. */
    public double get(int interval, Sum sum) {
        return sums[interval * SUMS + sum.ordinal()];
    }

    String text() {
        return Arrays.stream(sums).mapToObj(Rows::number).collect(Collectors.joining(" ", VERSION + " ", ""));
    }

    /** Reads a {@link #text}, or throws a {@link NumberFormatException}. */
    static TimeSeries parse(String text) {
        double[] sums =
                Stream.of(text.split(" ")).skip(1).mapToDouble(Rows::parse).toArray();
        if (!text.startsWith(VERSION + " ")
                || sums.length != INTERVALS * SUMS
                || !Arrays.stream(sums).allMatch(sum -> sum >= 0)) {
            throw new NumberFormatException("no time series of the format " + VERSION);
        }
        return new TimeSeries(sums);
    }
}
