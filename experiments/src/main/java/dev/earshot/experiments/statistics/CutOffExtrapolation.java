package dev.earshot.experiments.statistics;

import dev.earshot.experiments.statistics.PooledLatencies.RunLatencies;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Estimates what runs would have shown if those that their limit cut off had gone on as they began. In a closed loop a slow
 * run has time for fewer instances than a fast one, so it weighs less in the pooled latencies than it was meant to.
 */
@NullMarked
final class CutOffExtrapolation {
    /** Enough to find one rank among 10^12 instances. */
    private static final int BISECTIONS = 40;

    private CutOffExtrapolation() {}

    /**
     * The factor by which the statistic would change.
     *
     * @param all the latencies of all the runs
     */
    static double factor(List<RunLatencies> runs, LatencyHistogram all, LatencyStatistic statistic) {
        if (runs.stream().allMatch(run -> run.cutOff() == 0)) {
            return 1;
        }
        double factor = statistic.isMean()
                ? perInstance(runs, LatencyHistogram::sum) / (all.sum() / all.count())
                : quantile(runs, all, statistic.part()) / all.at(statistic.part());
        // a statistic of zero or infinity has no ratio to widen
        return factor > 0 ? factor : 1;
    }

    /** The least latency of the sample above which no more than the rest of the planned instances lie. */
    private static double quantile(List<RunLatencies> runs, LatencyHistogram all, double part) {
        double low = 0;
        double high = 1;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            double latency = all.at(middle);
            if (Double.isInfinite(latency) || perInstance(runs, it -> (double) it.above(latency)) <= 1 - part) {
                high = middle;
            } else {
                low = middle;
            }
        }
        return all.at(high);
    }

    /** A total of each run, scaled up to its planned instances, and divided by those of all runs. */
    private static double perInstance(List<RunLatencies> runs, ToDoubleFunction<LatencyHistogram> total) {
        double sum = 0;
        double planned = 0;
        for (RunLatencies run : runs) {
            double measured = (double) run.latencies().count();
            if (measured > 0) {
                sum += total.applyAsDouble(run.latencies()) * (measured + run.cutOff()) / measured;
                planned += measured + run.cutOff();
            }
        }
        return sum / planned;
    }
}
