package dev.earshot.runtime.statistics;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.statistics.distribution.TDistribution;
import org.jspecify.annotations.NullMarked;

/**
 * A ratio of two sums over runs, such as waiting time over instances, or decisions over time. Its variance comes from
 * the residuals of whole runs, so what happens within a run may be correlated in any way. Runs with the same seed are one
 * unit.
 */
@NullMarked
public final class Ratio {
    private static final double RISK = 0.05;

    private record Sums(double top, double bottom) {}

    private final Map<Long, Sums> units = new LinkedHashMap<>();
    private double top;
    private double bottom;

    /** Of no runs. */
    public Ratio() {}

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

    static double student(int units) {
        return TDistribution.of(units - 1).inverseSurvivalProbability(RISK / 2);
    }

    /**
     * The ratio with its 95 % interval; empty without runs. Student's interval is too short on the side of a long tail, so
     * that side is widened by Hall's cubic transformation for skewness.
     */
    public Optional<Interval> interval() {
        if (units() < 2) {
            return units.isEmpty() ? Optional.empty() : Optional.of(Interval.unbounded(estimate()));
        }
        double error = Math.sqrt(variance());
        double t = student(units());
        double skew = error == 0 ? 0 : moment(3) / (6 * error * error * error);
        return Optional.of(new Interval(
                Math.max(0, estimate() - error * widened(t, skew)),
                estimate(),
                estimate() + error * widened(t, -skew)));
    }

    private static double widened(double t, double skew) {
        return Math.abs(skew) < 1e-9 ? t : Math.max(t, (StrictMath.cbrt(1 + 6 * skew * (t - skew)) - 1) / (2 * skew));
    }

    /**
     * The one-sided p-value of a t-test that this ratio is larger than the other; 1 if it is not, or with fewer than two runs.
     *
     * @param paired whether runs with the same seed had the same random numbers; runs without a partner count too
     */
    public double exceeds(Ratio other, boolean paired) {
        int fewer = Math.min(units(), other.units());
        double difference = estimate() - other.estimate();
        if (fewer < 2 || !(difference > 1e-12 * estimate())) {
            return 1;
        }
        // the smaller sample may have missed the rare slow runs, so it is given at least the spread of the larger one
        Ratio small = units() == fewer ? this : other;
        Ratio large = units() == fewer ? other : this;
        double missed = Math.max(0, large.variance() * large.units() / fewer - small.variance());
        double variance = variance() + other.variance() + missed * (1 - (double) fewer / large.units());
        if (paired) {
            double common = units.keySet().stream()
                    .mapToDouble(seed -> residual(seed) * other.residual(seed))
                    .sum();
            variance -= 2 * common * large.units() / (large.units() - 1);
        }
        return variance <= 0 ? 0 : TDistribution.of(fewer - 1).survivalProbability(difference / Math.sqrt(variance));
    }
}
