package dev.earshot.experiments.statistics;

import dev.earshot.runtime.policy.Normal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.jspecify.annotations.NullMarked;

/** The latencies of all instances of some runs. Estimates are over instances; intervals and tests take the run as the unit. */
@NullMarked
public final class PooledLatencies {
    /** A quantile with fewer instances beyond it is marked. */
    public static final int FEW = 10;

    /** The latencies of one run. */
    public record RunLatencies(long seed, LatencyHistogram latencies) {}

    private final List<RunLatencies> runs;
    private final LatencyHistogram all;

    private final UnseenFaults faults;
    /** By the bound, in nanoseconds. A report asks for the same ones many times, and each reads all histograms. */
    private final Map<Double, RatioEstimator> sharesAbove = new ConcurrentHashMap<>();

    private PooledLatencies(List<RunLatencies> runs, UnseenFaults faults) {
        this.faults = faults;
        this.runs = List.copyOf(runs);
        this.all = LatencyHistogram.merged(
                runs.stream().map(RunLatencies::latencies).toList());
    }

    /** Of these runs; empty if they have no instances. */
    public static Optional<PooledLatencies> of(List<RunLatencies> runs) {
        return of(runs, UnseenFaults.NONE);
    }

    /** The same for runs that may have missed such faults. */
    public static Optional<PooledLatencies> of(List<RunLatencies> runs, UnseenFaults faults) {
        return Optional.of(new PooledLatencies(runs, faults)).filter(pool -> pool.all.count() > 0);
    }

    /** The merged histogram. */
    public LatencyHistogram all() {
        return all;
    }

    /** The estimate. In the mean, an undecided instance has the time that it waited. */
    public double estimate(LatencyStatistic statistic) {
        return statistic.isMean() ? all.sum() / all.count() : all.at(statistic.part());
    }

    /** Whether the estimate is only a lower bound: a mean with undecided instances. */
    public boolean isLowerBound(LatencyStatistic statistic) {
        return statistic.isMean() && all.undecided() > 0;
    }

    /** Whether it is a quantile with fewer than {@link #FEW} instances on one side. */
    public boolean hasTooFew(LatencyStatistic statistic) {
        return !statistic.isMean() && all.count() * Math.min(statistic.part(), 1 - statistic.part()) < FEW - 1e-6;
    }

    /**
     * The estimate with its 95 % interval. A bound for which there are too few runs is infinite. The upper bound of a mean
     * allows for {@linkplain #unseen stalls that no run had}, as comparisons do.
     */
    public Interval interval(LatencyStatistic statistic) {
        if (!statistic.isMean()) {
            return quantile(statistic.part(), CostRatio.RISK);
        }
        Interval mean = sampledMean();
        double factor = allowing(mean.estimate(), mean.high());
        return new Interval(mean.low(), mean.estimate(), Double.isInfinite(factor) ? factor : mean.estimate() * factor);
    }

    /** The {@link MarkovBound} of the statistic; 0 if the runs differ in their numbers of instances. */
    public double atLeast(LatencyStatistic statistic, double risk) {
        List<LatencyHistogram> each = runs.stream().map(RunLatencies::latencies).toList();
        return each.stream().allMatch(run -> run.count() == each.get(0).count())
                ? MarkovBound.of(each, statistic, risk)
                : 0;
    }

    /** The interval of the mean that the variation between the runs alone gives. */
    public Interval sampledMean() {
        return perInstance(LatencyHistogram::sum).interval().orElseThrow();
    }

    /** The throughput of a closed loop with these latencies, whose lower bound allows for the same stalls. */
    public Interval allowingStalls(Interval throughput) {
        return all.undecided() > 0 || !throughput.isBounded()
                ? throughput
                : new Interval(
                        throughput.estimate() / allowing(throughput.low(), throughput.estimate()),
                        throughput.estimate(),
                        throughput.high());
    }

    /** The factor between an estimate and a bound, if the sample gives one of these two for the other. */
    private double allowing(double lower, double higher) {
        return new CostRatio.Margin(distance(lower, higher), unseen(CostRatio.RISK)).factor(1);
    }

    /**
     * Woodruff's method: an interval for the share of instances below the quantile, mapped back through the histogram. The
     * share is binomial in as many independent instances as the variance between runs implies. The upper bound allows for
     * all instances of the exposed runs to lie beyond it, or all that {@linkplain UnseenFaults unseen faults} would meet.
     */
    private Interval quantile(double part, double risk) {
        double estimate = all.at(part);
        RatioEstimator above = shareAbove(estimate);
        if (above.units() < 2) {
            return Interval.unbounded(estimate);
        }
        double size = (double) all.count();
        if (all.count() > above.units()) {
            double fewRuns = Normal.above(risk) / RatioEstimator.student(above.units(), risk);
            size = fewRuns
                    * fewRuns
                    * Math.min(effectiveSize(above), effectiveSize(shareAbove(LatencyHistogram.below(estimate))));
        }
        int n = (int) Math.max(1, Math.min(1e9, size));
        BinomialDistribution below = BinomialDistribution.of(n, part);
        int low = below.inverseCumulativeProbability(risk);
        double unseen = Math.min(1, faults.furtherInstances(risk) / (double) all.count());
        double high = Math.max(
                (below.inverseSurvivalProbability(risk) + 1) / (1 - faults.exposed()), n * part / (1 - unseen));
        return new Interval(
                low == 0 ? Double.NEGATIVE_INFINITY : Math.min(estimate, all.at((low - 0.5) / n)),
                estimate,
                high > n ? Double.POSITIVE_INFINITY : Math.max(estimate, all.at(high / n)));
    }

    private double effectiveSize(RatioEstimator share) {
        double variance = share.variance();
        double count = (double) all.count();
        return variance == 0 ? count : Math.min(count, share.estimate() * (1 - share.estimate()) / variance);
    }

    private RatioEstimator shareAbove(double nanos) {
        return sharesAbove.computeIfAbsent(nanos, any -> perInstance(run -> (double) run.above(nanos)));
    }

    private RatioEstimator perInstance(ToDoubleFunction<LatencyHistogram> figure) {
        RatioEstimator ratio = new RatioEstimator();
        runs.forEach(run -> ratio.add(run.seed, figure.applyAsDouble(run.latencies), (double) run.latencies.count()));
        return ratio;
    }

    /** The fraction that {@linkplain UnseenFaults unseen faults} could add to the mean. */
    public double unseen(double risk) {
        return all.undecided() > 0
                ? Double.POSITIVE_INFINITY
                : faults.nanos() == 0 ? 0 : UnseenFaults.count(risk) * faults.nanos() / all.sum();
    }

    /**
     * A statistic of these runs divided by that of others. Runs with the same seed are pairs. The intervals of two
     * quantiles are combined by the method of variance estimates recovery (MOVER).
     *
     * @param risk that a bound is wrong
     */
    public CostRatio over(PooledLatencies baseline, LatencyStatistic statistic, double risk) {
        if (statistic.isMean()) {
            return perInstance(LatencyHistogram::sum)
                    .over(baseline.perInstance(LatencyHistogram::sum), risk)
                    .allowing(baseline.unseen(risk), unseen(risk));
        }
        Interval top = quantile(statistic.part(), risk);
        Interval bottom = baseline.quantile(statistic.part(), risk);
        double a = top.estimate();
        double b = bottom.estimate();
        // a few instances beyond the quantile can agree by chance, so the correlation is shrunk
        double beyond =
                Math.min((double) runs.size(), (double) all.count() * Math.min(statistic.part(), 1 - statistic.part()));
        double correlation = shareAbove(a).correlation(baseline.shareAbove(b)) * beyond / (beyond + FEW);
        // a quantile needs FEW instances beyond it, so the advice starts from the runs that give them
        double lacking = Double.isInfinite(top.high()) && hasTooFew(statistic) ? FEW / beyond : 1;
        return CostRatio.of(
                a == 0 && b == 0 ? 1 : a / b,
                combined(distance(top.low(), a), distance(b, bottom.high()), correlation),
                combined(distance(a, top.high()), distance(bottom.low(), b), correlation),
                (int) (Math.min(runs.size(), baseline.runs.size()) * lacking));
    }

    private static double distance(double low, double high) {
        return low == high ? 0 : low <= 0 ? Double.POSITIVE_INFINITY : StrictMath.log(high / low);
    }

    private static double combined(double a, double b, double correlation) {
        return Double.isInfinite(a + b) ? a + b : Math.sqrt(a * a + b * b - 2 * correlation * a * b);
    }
}
