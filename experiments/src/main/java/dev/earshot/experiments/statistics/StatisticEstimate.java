package dev.earshot.experiments.statistics;

import org.jspecify.annotations.NullMarked;

/** What some runs say of one {@link Statistic}. */
@NullMarked
public sealed interface StatisticEstimate permits LatencyEstimate, MeasureEstimate {
    /** What it estimates. */
    Statistic statistic();

    /** The estimate itself. */
    double value();

    /** The value with its 95 % interval. A bound for which there are too few runs is infinite. */
    Interval interval();

    /** Whether the true value may be any higher, since something has not ended. */
    boolean isLowerBound();

    /** Whether it is a quantile with too few instances beyond it. */
    boolean hasTooFew();

    /** A lower bound that holds for any distribution and any number of runs; 0 if there is none. */
    double atLeast(double risk);

    /**
     * This value divided by that of other runs, of the same statistic. Runs with the same seed are pairs.
     *
     * @param risk that a bound is wrong
     */
    CostRatio over(StatisticEstimate baseline, double risk);
}
