package dev.earshot.runtime.statistics;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.jspecify.annotations.NullMarked;

/** The latencies of all instances of some runs. Estimates are over instances; intervals and tests take the run as the unit. */
@NullMarked
public final class Pool {
    /** A quantile with fewer instances beyond it is marked. */
    public static final int FEW = 10;

    private static final double RISK = 0.05;

    /** The latencies of one run. */
    public record Part(long seed, Latencies latencies) {}

    private final List<Part> runs;
    private final Latencies all;

    private Pool(List<Part> runs) {
        this.runs = List.copyOf(runs);
        this.all = Latencies.merged(runs.stream().map(Part::latencies).toList());
    }

    /** Of these runs; empty if they have no instances. */
    public static Optional<Pool> of(List<Part> runs) {
        return Optional.of(new Pool(runs)).filter(pool -> pool.all.count() > 0);
    }

    /** The merged histogram. */
    public Latencies all() {
        return all;
    }

    /** The estimate. In the mean, an undecided instance has the time that it waited. */
    public double estimate(Statistic statistic) {
        return statistic.isMean() ? all.sum() / all.count() : all.at(statistic.part());
    }

    /** Whether the estimate is only a lower bound: a mean with undecided instances. */
    public boolean isLowerBound(Statistic statistic) {
        return statistic.isMean() && all.undecided() > 0;
    }

    /** Whether it is a quantile with fewer than {@link #FEW} instances on one side. */
    public boolean hasTooFew(Statistic statistic) {
        return !statistic.isMean() && all.count() * Math.min(statistic.part(), 1 - statistic.part()) < FEW - 1e-6;
    }

    /** The estimate with its 95 % interval. A bound for which there are too few runs is infinite. */
    public Interval interval(Statistic statistic) {
        if (!statistic.isMean()) {
            return quantile(statistic.part());
        }
        Interval mean = perInstance(Latencies::sum).interval().orElseThrow();
        return isLowerBound(statistic) ? new Interval(mean.low(), mean.estimate(), Double.POSITIVE_INFINITY) : mean;
    }

    /**
     * Woodruff's method: an interval for the share of instances below the quantile, mapped back through the histogram. The
     * share is binomial in as many independent instances as the variance between runs implies.
     */
    private Interval quantile(double part) {
        double estimate = all.at(part);
        Ratio above = shareAbove(estimate);
        if (above.units() < 2) {
            return Interval.unbounded(estimate);
        }
        double size = (double) all.count();
        if (all.count() > above.units()) {
            double fewRuns = Normal.Z95 / Ratio.student(above.units());
            size = fewRuns
                    * fewRuns
                    * Math.min(effectiveSize(above), effectiveSize(shareAbove(Latencies.below(estimate))));
        }
        int n = (int) Math.max(1, Math.min(1e9, size));
        BinomialDistribution below = BinomialDistribution.of(n, part);
        int low = below.inverseCumulativeProbability(RISK / 2);
        int high = below.inverseSurvivalProbability(RISK / 2) + 1;
        return new Interval(
                low == 0 ? Double.NEGATIVE_INFINITY : Math.min(estimate, all.at((low - 0.5) / n)),
                estimate,
                high > n ? Double.POSITIVE_INFINITY : Math.max(estimate, all.at((double) high / n)));
    }

    private double effectiveSize(Ratio share) {
        double variance = share.variance();
        double count = (double) all.count();
        return variance == 0 ? count : Math.min(count, share.estimate() * (1 - share.estimate()) / variance);
    }

    private Ratio shareAbove(double nanos) {
        return perInstance(run -> (double) run.above(nanos));
    }

    private Ratio perInstance(ToDoubleFunction<Latencies> figure) {
        Ratio ratio = new Ratio();
        runs.forEach(run -> ratio.add(run.seed, figure.applyAsDouble(run.latencies), (double) run.latencies.count()));
        return ratio;
    }

    /**
     * The one-sided p-value that these runs are slower than the others. For a quantile, it compares the shares of instances
     * above the quantile of both together.
     *
     * @param paired whether runs with the same seed had the same random numbers
     */
    public double slowerThan(Pool other, Statistic statistic, boolean paired) {
        if (statistic.isMean()) {
            return perInstance(Latencies::sum).exceeds(other.perInstance(Latencies::sum), paired);
        }
        if (estimate(statistic) <= other.estimate(statistic)) {
            return 1;
        }
        // where many instances take the same time, the bound must not pass them
        double bound = Math.min(
                Latencies.merged(List.of(all, other.all)).at(statistic.part()), Latencies.below(estimate(statistic)));
        return shareAbove(bound).exceeds(other.shareAbove(bound), paired);
    }
}
