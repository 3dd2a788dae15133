package dev.earshot.experiments.statistics;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A {@link Measure} over some runs: all their totals over all their counts. The interval takes the run as the unit.
 *
 * <p>The upper bound allows for {@link UnseenFaults}. Five runs without an event in 10,000 instances give 0 [0, 0.00037],
 * or 0 [0, 0.18] if a burst of losses can meet 500 instances.
 */
@NullMarked
public final class MeasureEstimate implements StatisticEstimate {
    /** In a ratio, a sample without events counts as having this many (J. B. S. Haldane, 1956). */
    private static final double EVENTS_FOR_NONE = 0.5;

    /** What the run with this seed has of the measure, in so many instances. */
    public record OfRun(long seed, MeasureSum sum, long instances) {}

    private final Measure measure;
    private final MeasureSum.Kind kind;
    private final RatioEstimator ratio = new RatioEstimator();
    private final UnseenFaults faults;
    private double instances;
    private double total;
    private double count;
    private boolean isSigned;
    private boolean isLowerBound;

    private MeasureEstimate(Measure measure, List<OfRun> runs, UnseenFaults faults) {
        this.measure = measure;
        this.faults = faults;
        this.kind = runs.get(0).sum().kind();
        for (OfRun run : runs) {
            ratio.add(run.seed(), run.sum().total(), (double) run.sum().count());
            instances += (double) run.instances();
            total += run.sum().total();
            count += (double) run.sum().count();
            isSigned |= run.sum().total() < 0;
        }
    }

    /** Of these runs; empty if they have counted nothing, or disagree on the kind of the measure. */
    public static Optional<MeasureEstimate> of(Measure measure, List<OfRun> runs, UnseenFaults faults) {
        List<OfRun> counted = runs.stream().filter(run -> run.sum().count() > 0).toList();
        return counted.stream().map(run -> run.sum().kind()).distinct().count() == 1
                ? Optional.of(new MeasureEstimate(measure, counted, faults))
                : Optional.empty();
    }

    /** Marks it as a lower bound, since some of its numbers were cut short. */
    public MeasureEstimate cutShort() {
        isLowerBound = true;
        return this;
    }

    /** What its value means. */
    public MeasureSum.Kind kind() {
        return kind;
    }

    /** Whether it is negative in some run, so that a ratio of two such values means nothing. */
    public boolean isSigned() {
        return isSigned;
    }

    @Override
    public Measure statistic() {
        return measure;
    }

    @Override
    public double value() {
        return ratio.estimate();
    }

    @Override
    public Interval interval() {
        Interval bounds = interval(CostRatio.RISK);
        // numbers may be negative although no run's sum is
        return kind == MeasureSum.Kind.MEAN && !isLowerBound
                ? new Interval(ratio.signedInterval(CostRatio.RISK).low(), value(), bounds.high())
                : bounds;
    }

    private Interval interval(double risk) {
        Interval sampled = ratio.signedInterval(risk);
        if (!sampled.isBounded()) {
            return sampled;
        }
        double high = value() + StrictMath.hypot(sampled.high() - value(), unseen(risk) / count);
        return new Interval(
                isSigned ? sampled.low() : Math.max(0, sampled.low()),
                value(),
                kind == MeasureSum.Kind.SHARE ? Math.min(1, high) : high);
    }

    /**
     * What unseen faults could add to the total. Each instance that they meet may have an event, or time out in all its
     * rounds, or record numbers that are higher by their mean, and at least by 1. Numbers that were all 0 have no scale.
     */
    private double unseen(double risk) {
        if (isLowerBound) {
            return Double.POSITIVE_INFINITY;
        }
        double further = faults.furtherInstances(risk) * count / Math.max(1, instances);
        if (kind != MeasureSum.Kind.MEAN) {
            return UnseenFaults.count(risk) + further * Math.max(1, value());
        }
        return further > 0 && total == 0 ? Double.POSITIVE_INFINITY : further * Math.max(1, Math.abs(value()));
    }

    @Override
    public boolean isLowerBound() {
        return isLowerBound;
    }

    @Override
    public boolean hasTooFew() {
        return false;
    }

    @Override
    public double atLeast(double risk) {
        return 0;
    }

    @Override
    public CostRatio over(StatisticEstimate baseline, double risk) {
        MeasureEstimate other = (MeasureEstimate) baseline;
        int runs = Math.min(ratio.units(), other.ratio.units());
        if (isSigned || other.isSigned || runs < 2) {
            return CostRatio.of(1, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, runs);
        }
        if (total > 0 && other.total > 0) {
            return ratio.over(other.ratio, risk).allowing(other.unseen(risk) / other.total, unseen(risk) / total);
        }
        // a zero has no logarithm, so the bounds are those of the two intervals
        Interval top = interval(risk);
        Interval bottom = other.interval(risk);
        if (top.high() == 0 || bottom.high() == 0) {
            return overOrOfNothing(top, bottom, runs);
        }
        double estimate = aboveZero() / other.aboveZero();
        return CostRatio.of(
                estimate,
                Math.max(0, StrictMath.log(estimate * bottom.high() / top.low())),
                Math.max(0, StrictMath.log(top.high() / bottom.low() / estimate)),
                runs);
    }

    /** The ratio where all numbers of one side are 0. A rare one may be missing, so two such sides tell nothing. */
    private static CostRatio overOrOfNothing(Interval top, Interval bottom, int runs) {
        if (top.high() == bottom.high()) {
            return CostRatio.of(1, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, runs);
        }
        double margin = top.low() > 0 || bottom.low() > 0 ? 0 : Double.POSITIVE_INFINITY;
        return CostRatio.of(top.estimate() / bottom.estimate(), margin, margin, runs);
    }

    private double aboveZero() {
        return (total > 0 ? total : EVENTS_FOR_NONE) / count;
    }
}
