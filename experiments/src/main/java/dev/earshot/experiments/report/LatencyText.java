package dev.earshot.experiments.report;

import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.PooledLatencies;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Writes statistics of latencies in milliseconds, with the marks that all tables share.
 *
 * @param number formats a number
 */
@NullMarked
public record LatencyText(DoubleFunction<String> number) {
    /** What is said of runs without histograms. */
    public static final String NO_HISTOGRAMS =
            "are from before 0.5.0 and have no histograms, so they cannot show the mean, quantiles or maximum of all instances; --replace measures those";

    /** The estimate with its marks. */
    public String estimate(PooledLatencies pool, LatencyStatistic statistic) {
        return (pool.isLowerBound(statistic) ? ">" : "")
                + millis(pool.estimate(statistic))
                + (pool.hasTooFew(statistic) ? "*" : "");
    }

    /** The estimate with its marks, and with its interval if it has one. */
    public String interval(PooledLatencies pool, LatencyStatistic statistic) {
        Interval it = pool.interval(statistic);
        boolean shown = it.isBounded()
                && !pool.isLowerBound(statistic)
                && (pool.hasTooFew(statistic) ? it.high() : it.low()) < Double.POSITIVE_INFINITY;
        return estimate(pool, statistic)
                + (shown ? " [" + millis(Math.max(0, it.low())) + ", " + millis(it.high()) + "]" : "");
    }

    /** The maximum. */
    public String max(PooledLatencies pool) {
        return millis(pool.all().at(1));
    }

    private String millis(double nanos) {
        return number.apply(nanos / 1e6);
    }

    /** A line for each mark that occurs. */
    public static List<String> legend(List<PooledLatencies> pools, List<LatencyStatistic> shown) {
        List<String> lines = new ArrayList<>();
        if (pools.stream().anyMatch(pool -> shown.stream().anyMatch(pool::hasTooFew))) {
            lines.add("* too few samples: fewer than " + PooledLatencies.FEW + " lie beyond this quantile");
        }
        if (pools.stream().anyMatch(pool -> shown.stream().anyMatch(pool::isLowerBound))) {
            lines.add("> a lower bound: what never finished counts only until its run ended");
        }
        return lines;
    }
}
