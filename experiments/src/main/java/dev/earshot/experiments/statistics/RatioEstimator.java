package dev.earshot.experiments.statistics;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.statistics.distribution.TDistribution;
import org.jspecify.annotations.NullMarked;

/**
 * A ratio of two sums over runs, such as waiting time over instances, or decisions over time. Its variance comes from
 * the residuals of whole runs, so what happens within a run may be correlated in any way. Runs with the same seed are one
 * unit.
 */
@NullMarked
public final class RatioEstimator {

    private record Sums(double top, double bottom) {}

    private final Map<Long, Sums> units = new LinkedHashMap<>();
    private double top;
    private double bottom;

    /** Of no runs. */
    public RatioEstimator() {}

    /** Adds a run. One with a denominator of 0 says nothing. */
    public void add(long seed, double numerator, double denominator) {
        if (denominator > 0) {
            units.merge(seed, new Sums(numerator, denominator), (a, b) -> new Sums(a.top + b.top, a.bottom + b.bottom));
            top += numerator;
            bottom += denominator;
        }
    }

    /** The ratio; NaN without runs. */
    public double estimate() {
        return top / bottom;
    }

    int units() {
        return units.size();
    }

    private double residual(long seed) {
        Sums unit = units.get(seed);
        return unit == null ? 0 : (unit.top - estimate() * unit.bottom) / bottom;
    }

    private double moment(int power) {
        return units.keySet().stream()
                .mapToDouble(seed -> StrictMath.pow(residual(seed), power))
                .sum();
    }

    double variance() {
        return moment(2) * units() / (units() - 1);
    }

    static double student(int units, double risk) {
        return TDistribution.of(units - 1).inverseSurvivalProbability(risk);
    }

    /** The ratio with its 95 % interval, if no numerator is negative; empty without runs. */
    public Optional<Interval> interval() {
        if (units.isEmpty()) {
            return Optional.empty();
        }
        Interval signed = signedInterval(CostRatio.RISK);
        return Optional.of(
                signed.isBounded()
                        ? new Interval(Math.max(0, signed.low()), signed.estimate(), signed.high())
                        : signed);
    }

    /**
     * The ratio with an interval that may reach below 0. Student's interval is too short on the side of a long tail, so that
     * side is widened by Hall's cubic transformation for skewness.
     *
     * @param risk that a bound is wrong
     */
    Interval signedInterval(double risk) {
        if (units() < 2) {
            return Interval.unbounded(estimate());
        }
        double error = Math.sqrt(variance());
        double t = student(units(), risk);
        double skew = error == 0 ? 0 : moment(3) / (6 * error * error * error);
        double below = error * widened(t, skew);
        double above = error * widened(t, -skew);
        // the powers of huge numbers overflow
        return Double.isFinite(below + above)
                ? new Interval(estimate() - below, estimate(), estimate() + above)
                : Interval.unbounded(estimate());
    }

    private static double widened(double t, double skew) {
        return Math.abs(skew) < 1e-9 ? t : Math.max(t, (StrictMath.cbrt(1 + 6 * skew * (t - skew)) - 1) / (2 * skew));
    }

    /** The correlation of two estimates, which comes from the runs that have the same seed. */
    double correlation(RatioEstimator other) {
        double common = units.keySet().stream()
                .mapToDouble(seed -> residual(seed) * other.residual(seed))
                .sum();
        return common == 0 ? 0 : common / Math.sqrt(moment(2) * other.moment(2));
    }

    /**
     * This ratio divided by another, with an interval by the delta method on logarithms. Runs with the same seed are
     * pairs, and runs without a partner count too.
     *
     * @param risk that a bound is wrong
     */
    public CostRatio over(RatioEstimator other, double risk) {
        int fewer = Math.min(units(), other.units());
        double ratio = estimate() == other.estimate() ? 1 : estimate() / other.estimate();
        if (fewer < 2) {
            return CostRatio.of(ratio, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, fewer);
        }
        double squares = 0;
        double cubes = 0;
        Set<Long> seeds = new LinkedHashSet<>(units.keySet());
        seeds.addAll(other.units.keySet());
        for (long seed : seeds) {
            double influence = relative(residual(seed)) - other.relative(other.residual(seed));
            squares += influence * influence;
            cubes += influence * influence * influence;
        }
        double error = Math.sqrt(squares * fewer / (fewer - 1) + missed(other) + other.missed(this));
        double skew = error == 0 ? 0 : cubes / (6 * error * error * error);
        double t = student(fewer, risk);
        return CostRatio.of(ratio, error * widened(t, skew), error * widened(t, -skew), fewer);
    }

    private double relative(double value) {
        return top == 0 ? 0 : value / estimate();
    }

    /** A smaller sample may have missed the rare slow runs, so it gets the variance that it lacks, in logarithms. */
    private double missed(RatioEstimator large) {
        double share = (double) units() / large.units();
        double lacking = share >= 1 ? 0 : (1 - share) * Math.max(0, large.variance() / share - variance());
        return StrictMath.pow(StrictMath.log1p(relative(Math.sqrt(lacking))), 2);
    }
}
