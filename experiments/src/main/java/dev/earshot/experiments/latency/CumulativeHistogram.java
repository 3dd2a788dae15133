package dev.earshot.experiments.latency;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Buckets that each count all delays up to their bound. A bound is drawn in proportion to what its bucket adds: the
 * counts 70, 95 and 100 give the weights 70, 25 and 5. What only +Inf adds has no length in the file, so it takes the
 * option {@code overflow}.
 */
@NullMarked
final class CumulativeHistogram {
    private static final Pattern INFINITE = Pattern.compile("(?i)\\+?(inf|infinity|∞)");
    private static final double UNBOUNDED = Double.POSITIVE_INFINITY;

    private record Bucket(String bound, double count, long line) {}

    private final DelayFileOptions options;
    private final DelayConverter scale;

    private final Map<String, NavigableMap<Double, Bucket>> series = new LinkedHashMap<>();
    private int size;

    CumulativeHistogram(DelayFileOptions options, DelayConverter scale) {
        this.options = options;
        this.scale = scale;
    }

    static boolean isInfinite(String bound) {
        return INFINITE.matcher(bound).matches();
    }

    /** Adds a bucket to the series with these labels. The series are summed. */
    void add(String labels, String bound, double count, long line) {
        if (!(count >= 0 && count < 1e20)) {
            throw error(line, "a cumulative count is a number from 0 to 1e20");
        } else if (++size > WeightedDelays.MAX_ROWS) {
            throw error(line, "a cumulative histogram has at most " + WeightedDelays.MAX_ROWS + " buckets");
        }
        // an empty bucket is never drawn, so its bound need not be a possible delay
        double nanos = isInfinite(bound)
                ? UNBOUNDED
                : Math.min(Double.MAX_VALUE, scale.unchecked(bound, options.file(), line));
        Bucket earlier =
                series.computeIfAbsent(labels, any -> new TreeMap<>()).put(nanos, new Bucket(bound, count, line));
        if (earlier != null) {
            throw error(
                    line,
                    "the bound " + bound + " is in line " + earlier.line()
                            + " too; keep one cumulative histogram, or choose its rows with the option 'metric NAME'");
        }
    }

    boolean hasInfiniteBound() {
        return series.values().stream().anyMatch(buckets -> buckets.containsKey(UNBOUNDED));
    }

    DelayFile.Reading reading() {
        NavigableMap<Double, Bucket> buckets = summed();
        Bucket unbounded = buckets.remove(UNBOUNDED);
        if (buckets.isEmpty() || buckets.lastEntry().getValue().count() == 0) {
            throw new IllegalArgumentException(
                    options.file() + " has no cumulative bucket with a finite bound and a count above 0");
        }
        Bucket highest = buckets.lastEntry().getValue();
        double total = unbounded == null ? highest.count() : unbounded.count();
        WeightedDelays weighted = new WeightedDelays(options);
        double below = 0;
        for (Bucket bucket : buckets.values()) {
            double upTo = bucket.equals(highest) && options.overflow().isEmpty() ? total : bucket.count();
            if (upTo > below) {
                weighted.add(scale.nanos(bucket.bound(), options.file(), bucket.line()), upTo - below);
            }
            below = upTo;
        }
        if (total > highest.count()) {
            weighted.addOverflow(scale, buckets.lastKey(), total - highest.count(), total);
        }
        return options.reading(
                weighted.links(),
                LabelMatcher.count(buckets.size(), "cumulative bucket")
                        + (series.size() > 1 ? ", summed over " + series.size() + " series" : "")
                        + ", " + scale.summary() + "; delays are rounded up to their bounds");
    }

    private NavigableMap<Double, Bucket> summed() {
        NavigableMap<Double, Bucket> sums = new TreeMap<>();
        for (NavigableMap<Double, Bucket> buckets : series.values()) {
            requireRising(buckets.values());
            if (!sums.isEmpty() && !sums.keySet().equals(buckets.keySet())) {
                throw error(
                        buckets.firstEntry().getValue().line(),
                        "this series has other bounds than the first, so their cumulative counts cannot be summed; keep one");
            }
            buckets.forEach((nanos, bucket) ->
                    sums.merge(nanos, bucket, (a, b) -> new Bucket(a.bound(), a.count() + b.count(), a.line())));
        }
        return sums;
    }

    private void requireRising(Collection<Bucket> buckets) {
        double below = 0;
        for (Bucket bucket : buckets) {
            if (bucket.count() < below) {
                throw error(
                        bucket.line(),
                        "the count is below that of a lower bound, so it is not cumulative; correct it, or give the option 'not cumulative'");
            }
            below = bucket.count();
        }
    }

    private IllegalArgumentException error(long line, String text) {
        return new IllegalArgumentException(options.file() + ":" + line + ": " + text);
    }
}
