package dev.earshot.experiments.statistics;

import org.jspecify.annotations.NullMarked;

/** One statistic of some latencies, in nanoseconds. */
@NullMarked
public record LatencyEstimate(PooledLatencies pool, LatencyStatistic statistic) implements StatisticEstimate {
    @Override
    public double value() {
        return pool.estimate(statistic);
    }

    @Override
    public Interval interval() {
        return pool.interval(statistic);
    }

    @Override
    public boolean isLowerBound() {
        return pool.isLowerBound(statistic);
    }

    @Override
    public boolean hasTooFew() {
        return pool.hasTooFew(statistic);
    }

    @Override
    public double atLeast(double risk) {
        return pool.atLeast(statistic, risk);
    }

    @Override
    public CostRatio over(StatisticEstimate baseline, double risk) {
        return pool.over(((LatencyEstimate) baseline).pool, statistic, risk);
    }
}
