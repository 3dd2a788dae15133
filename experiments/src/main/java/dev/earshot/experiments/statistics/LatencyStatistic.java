package dev.earshot.experiments.statistics;

import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The mean or a quantile of latencies.
 *
 * @param name as users write it: {@code mean} or {@code p99.9}
 * @param part the fraction of a quantile, between 0 and 1; NaN for the mean
 */
@NullMarked
public record LatencyStatistic(String name, double part) {
    /** The mean. */
    public static final LatencyStatistic MEAN = new LatencyStatistic("mean", Double.NaN);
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
        }
        if (!name.matches("p[0-9]{1,2}(\\.[0-9]{1,4})?") || name.matches("p[0.]+")) {
            throw new IllegalArgumentException("'" + name + "' is neither mean nor a quantile such as p50 or p99.9");
        }
        BigDecimal percent = new BigDecimal(name.substring(1)).stripTrailingZeros();
        return new LatencyStatistic(
                "p" + percent.toPlainString(), percent.movePointLeft(2).doubleValue());
    }

    /** Whether it is the mean. */
    public boolean isMean() {
        return Double.isNaN(part);
    }

    /** Its name in JSON and in the names of files. */
    public String key() {
        return name.replace('.', '_');
    }
}
