package dev.earshot.experiments.report;

import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.LatencyEstimate;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Writes statistics, those of latencies in milliseconds, with the marks that all tables share.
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
        return estimate(new LatencyEstimate(pool, statistic));
    }

    /** The same for any statistic. */
    public String estimate(StatisticEstimate it) {
        return (it.isLowerBound() ? ">" : "") + shown(it, it.value()) + (it.hasTooFew() ? "*" : "");
    }

    /** The estimate with its marks, and with its interval if it has one. */
    public String interval(PooledLatencies pool, LatencyStatistic statistic) {
        return interval(new LatencyEstimate(pool, statistic));
    }

    /** The same for any statistic. */
    public String interval(StatisticEstimate it) {
        Interval bounds = it.interval();
        boolean isShown = bounds.isBounded()
                && !it.isLowerBound()
                && (it.hasTooFew() ? bounds.high() : bounds.low()) < Double.POSITIVE_INFINITY;
        double low = it.statistic().isTime() ? Math.max(0, bounds.low()) : bounds.low();
        return estimate(it) + (isShown ? " [" + shown(it, low) + ", " + shown(it, bounds.high()) + "]" : "");
    }

    /** The same of a setting; empty if it has none. A recorded measure of runs that do not finish gets no interval. */
    public String interval(SettingSummary setting, Statistic statistic) {
        return setting.estimate(statistic)
                .map(it -> isOfUnfinished(setting, statistic) ? estimate(it) + "?" : interval(it))
                .orElse("");
    }

    static boolean isOfUnfinished(SettingSummary setting, Statistic statistic) {
        return statistic instanceof Measure measure && !measure.isBuiltIn() && !setting.finishes();
    }

    private String shown(StatisticEstimate it, double value) {
        return number.apply(it.statistic().shown(value));
    }

    /** The maximum. */
    public String max(PooledLatencies pool) {
        return number.apply(pool.all().at(1) / 1e6);
    }

    /** A line for each mark that occurs. */
    public static List<String> legend(List<PooledLatencies> pools, List<LatencyStatistic> shown) {
        return legend(pools.stream()
                .<StatisticEstimate>flatMap(
                        pool -> shown.stream().map(statistic -> new LatencyEstimate(pool, statistic)))
                .toList());
    }

    /** The same for any statistics. */
    public static List<String> legend(List<StatisticEstimate> shown) {
        List<String> lines = new ArrayList<>();
        if (shown.stream().anyMatch(StatisticEstimate::hasTooFew)) {
            lines.add("* too few samples: fewer than " + PooledLatencies.FEW + " lie beyond this quantile");
        }
        if (shown.stream().anyMatch(StatisticEstimate::isLowerBound)) {
            lines.add("> a lower bound: what never finished counts only until its run ended");
        }
        return lines;
    }
}
