package dev.earshot.experiments.statistics;

import java.math.BigDecimal;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.NullMarked;

/**
 * An immutable histogram of latencies in nanoseconds, with the buckets of HdrHistogram at three digits. An undecided
 * instance is slower than any other. Only the occupied buckets are kept, as text: a study holds a histogram for each of
 * its runs, and a dense one takes over 100 kB even for one value.
 */
@NullMarked
public final class LatencyHistogram {
    private static final String VERSION = "h1";
    /** Only asked for the bounds of buckets. */
    private static final Histogram LAYOUT = new Histogram(QuantileRecorder.DIGITS);

    private static final long MAX_COUNT = 1L << 40;

    /** For each bucket a space, its distance from the previous one in widths of that, and ":count" unless that is 1. */
    private final String buckets;

    private final long decided;
    private final long undecided;
    private final double sum;
    private final long max;

    private LatencyHistogram(String buckets, long decided, long undecided, double sum, long max) {
        this.buckets = buckets;
        this.decided = decided;
        this.undecided = undecided;
        this.sum = sum;
        this.max = max;
    }

    /** Takes the buckets in ascending order. */
    @FunctionalInterface
    interface Visitor {
        void bucket(long lowest, long count);
    }

    /** Takes values in ascending order. */
    static final class Builder {
        private final StringBuilder text = new StringBuilder();
        private long written;
        private long bucket;
        private long pending;
        private long total;

        void add(long value, long count) {
            long lowest = LAYOUT.lowestEquivalentValue(value);
            if (lowest != bucket) {
                flush();
                bucket = lowest;
            }
            pending += count;
            total += count;
        }

        private void flush() {
            if (pending > 0) {
                text.append(' ').append((bucket - written) / LAYOUT.sizeOfEquivalentValueRange(written));
                if (pending > 1) {
                    text.append(':').append(pending);
                }
                written = bucket;
                pending = 0;
            }
        }

        LatencyHistogram build(long undecided, double sum, long max) {
            flush();
            return new LatencyHistogram(text.toString(), total, undecided, sum, max);
        }
    }

    /** All these together. */
    public static LatencyHistogram merged(List<LatencyHistogram> parts) {
        QuantileRecorder all = new QuantileRecorder();
        parts.forEach(all::merge);
        return all.latencies();
    }

    /**
     * Reads what {@link #text} wrote.
     *
     * @throws NumberFormatException if it is anything else
     */
    public static LatencyHistogram parse(String text) {
        String[] head = text.split(" ", 5);
        require(head.length >= 4 && head[2].length() < 40);
        long undecided = Long.parseLong(head[1]);
        double sum = Double.parseDouble(head[2]);
        long max = Long.parseLong(head[3]);
        require(undecided >= 0
                && undecided <= MAX_COUNT
                && sum >= 0
                && Double.isFinite(sum)
                && max <= QuantileRecorder.LARGEST);
        Builder again = new Builder();
        scan(head.length == 4 ? "" : " " + head[4], (lowest, count) -> {
            require(lowest >= again.bucket && lowest <= max && count > 0 && count <= MAX_COUNT);
            again.add(lowest, count);
        });
        LatencyHistogram read = again.build(undecided, sum, max);
        require(max >= 0
                && again.bucket == LAYOUT.lowestEquivalentValue(max)
                && read.text().equals(text));
        return read;
    }

    private static void require(boolean sound) {
        if (!sound) {
            throw new NumberFormatException("no histogram of the format " + VERSION);
        }
    }

    /** The stored form, which is the same on every machine. */
    public String text() {
        return VERSION + " " + undecided + " " + new BigDecimal(sum).toPlainString() + " " + max + buckets;
    }

    void forEach(Visitor visitor) {
        scan(buckets, visitor);
    }

    private static void scan(String text, Visitor visitor) {
        long lowest = 0;
        int at = 0;
        while (at < text.length()) {
            int end = endOfNumber(text, at + 1);
            lowest += Long.parseLong(text, at + 1, end, 10) * LAYOUT.sizeOfEquivalentValueRange(lowest);
            at = text.startsWith(":", end) ? endOfNumber(text, end + 1) : end;
            visitor.bucket(lowest, at == end ? 1 : Long.parseLong(text, end + 1, at, 10));
        }
    }

    private static int endOfNumber(String text, int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) != ' ' && text.charAt(end) != ':') {
            end++;
        }
        return end;
    }

    /** The number of instances, decided or not. */
    public long count() {
        return decided + undecided;
    }

    /** The number of finite latencies. */
    public long decided() {
        return decided;
    }

    /** The number of infinite latencies. */
    public long undecided() {
        return undecided;
    }

    /** The sum, in which an undecided instance has the time that it waited. */
    public double sum() {
        return sum;
    }

    /** The largest finite latency; 0 if there is none. */
    public long longestDecided() {
        return max;
    }

    static long rank(double part, long count) {
        return Math.max(1, (long) Math.ceil(part * count * (1 - 1e-14)));
    }

    /** The quantile, at most 0.1 % too high; the exact maximum for 1; NaN if there are no instances. */
    public double at(double part) {
        long rank = rank(part, count());
        if (rank > decided) {
            return count() == 0 ? Double.NaN : Double.POSITIVE_INFINITY;
        }
        long[] seen = {0};
        long[] found = {0};
        forEach((lowest, count) -> {
            found[0] = seen[0] < rank ? lowest : found[0];
            seen[0] += count;
        });
        return (double) Math.min(max, LAYOUT.highestEquivalentValue(found[0]));
    }

    /** How many instances are undecided, or in a higher bucket than this latency. */
    public long above(double nanos) {
        long[] above = {undecided};
        forEach((lowest, count) -> above[0] += (double) lowest > nanos ? count : 0);
        return above[0];
    }

    /** A latency in the bucket below that of this one; infinity stays. */
    static double below(double nanos) {
        return Double.isInfinite(nanos) ? nanos : (double) (LAYOUT.lowestEquivalentValue((long) nanos) - 1);
    }
}
