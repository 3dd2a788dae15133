package dev.earshot.experiments.statistics;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The mean or a quantile of latencies, or the mean of the longest gap that each run has between two decisions.
 *
 * @param name as users write it: {@code mean}, {@code p99.9} or {@code gap}
 * @param part the fraction of a quantile, between 0 and 1; NaN for a mean
 */
@NullMarked
public record LatencyStatistic(String name, double part) implements Statistic {
    /** The mean. */
    public static final LatencyStatistic MEAN = new LatencyStatistic("mean", Double.NaN);
    /** The longest gap between decisions, in the mean over runs. Its sample has one value for each run. */
    public static final LatencyStatistic GAP = new LatencyStatistic("gap", Double.NaN);
    /** The median. */
    public static final LatencyStatistic P50 = of("p50");
    /** The 0.9 quantile. */
    public static final LatencyStatistic P90 = of("p90");
    /** The 0.99 quantile. */
    public static final LatencyStatistic P99 = of("p99");
    /** The 0.999 quantile. */
    public static final LatencyStatistic P999 = of("p99.9");
    /** Those that tables show. */
    public static final List<LatencyStatistic> REPORTED = List.of(MEAN, P50, P90, P99, P999);

    /**
     * The one with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static LatencyStatistic of(String name) {
        if (name.equals(MEAN.name)) {
            return MEAN;
        } else if (name.equals(GAP.name)) {
            return GAP;
        }
        if (!name.matches("p[0-9]{1,2}(\\.[0-9]{1,4})?") || name.matches("p[0.]+")) {
            throw new IllegalArgumentException(
                    "'" + name
                            + "' is neither mean nor a quantile such as p50 or p99.9, nor gap, nor a measure such as measure:timed-out");
        }
        BigDecimal percent = new BigDecimal(name.substring(1)).stripTrailingZeros();
        return new LatencyStatistic(
                "p" + percent.toPlainString(), percent.movePointLeft(2).doubleValue());
    }

    @Override
    public String words() {
        return isGap() ? "longest gap" : name + " latency";
    }

    /** Whether it is {@link #GAP}. */
    public boolean isGap() {
        return name.equals(GAP.name);
    }

    /** Whether it is the mean of its sample. */
    public boolean isMean() {
        return Double.isNaN(part);
    }

    /** Its name in JSON and in the names of files. */
    public String key() {
        return name.replace('.', '_');
    }
}
