package dev.earshot.experiments.statistics;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * The ratio of a candidate's cost to a baseline's, and the rule by which studies advise. With a tolerance of 5 %, the
 * interval [0.97, 1.04] is as good, [1.08, 1.30] is worse, and of [0.97, 1.30] one cannot tell.
 *
 * @param runs the number of runs on the side that has fewer
 */
@NullMarked
public record CostRatio(double estimate, Margin below, Margin above, int runs) {
    /** The risk that one bound of a single interval is wrong. */
    public static final double RISK = 0.025;

    /** Of runs with themselves. */
    public static final CostRatio SAME = new CostRatio(1, new Margin(0, 0), new Margin(0, 0), 1);

    /** The three answers. */
    public enum Verdict {
        /** The interval excludes a loss beyond the tolerance. */
        AS_GOOD,
        /** It excludes a loss within the tolerance. */
        WORSE,
        /** It has both. */
        CANNOT_TELL;

        /** As reports print it. */
        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * The distance to a bound.
     *
     * @param spread from the variation between runs, as a logarithm; it shrinks with the root of their number
     * @param unseen the fraction that events outside the sample could add; it shrinks with their number
     * @param offset a factor that more runs do not change
     */
    public record Margin(double spread, double unseen, double offset) {
        Margin(double spread, double unseen) {
            this(spread, unseen, 1);
        }

        double factor(double growth) {
            return offset
                    * StrictMath.exp(StrictMath.hypot(spread / Math.sqrt(growth), StrictMath.log1p(unseen / growth)));
        }
    }

    static CostRatio of(double estimate, double below, double above, int runs) {
        return new CostRatio(estimate, new Margin(below, 0), new Margin(above, 0), runs);
    }

    /** A copy whose interval allows the baseline's and the candidate's costs to be higher by these fractions. */
    public CostRatio allowing(double ofBaseline, double ofCandidate) {
        return new CostRatio(
                estimate, new Margin(below.spread, ofBaseline), new Margin(above.spread, ofCandidate), runs);
    }

    /** A copy with this lower bound. */
    public CostRatio from(double low) {
        double atLeast = Math.max(estimate, low);
        return new CostRatio(atLeast, new Margin(StrictMath.log(atLeast / low), 0), above, runs);
    }

    /** This estimate and lower bound, with the other's upper bound if that is higher. */
    public CostRatio reaching(CostRatio other) {
        Margin wider = new Margin(other.above.spread, other.above.unseen, other.estimate / estimate);
        return other.high() <= high() ? this : new CostRatio(estimate, below, wider, other.runs);
    }

    /** The lower bound; 0 if there is none. */
    public double low() {
        double low = estimate / below.factor(1);
        return Double.isNaN(low) ? 0 : low;
    }

    /** The upper bound; infinite if there is none. */
    public double high() {
        double high = estimate * above.factor(1);
        return Double.isNaN(high) ? Double.POSITIVE_INFINITY : high;
    }

    /** The answer, if a loss of this fraction is tolerated. */
    public Verdict verdict(double tolerance) {
        return high() <= 1 + tolerance ? Verdict.AS_GOOD : low() > 1 + tolerance ? Verdict.WORSE : Verdict.CANNOT_TELL;
    }

    /** Whether the baseline would be worse than the candidate, if the two changed places. */
    public boolean isGain(double tolerance) {
        return high() * (1 + tolerance) < 1;
    }

    /**
     * About how many runs of each side would give an answer: twice those that suffice if the estimate stays, since it will
     * move. Empty if undecided instances leave the ratio unbounded.
     */
    public OptionalLong runsNeeded(double tolerance) {
        Margin margin = marginTowards(tolerance);
        double gap = gapTo(tolerance);
        if (Double.isInfinite(margin.unseen) || Double.isNaN(gap)) {
            return OptionalLong.empty();
        }
        double growth = 1;
        // an estimate at the very tolerance would ask for runs without end
        while (Double.isFinite(margin.spread) && margin.factor(growth) > Math.max(1.01 * margin.offset, gap)) {
            growth *= 1.1;
        }
        return OptionalLong.of(new BigDecimal(Math.max(20, 2 * growth * runs), new MathContext(2)).longValue());
    }

    private Margin marginTowards(double tolerance) {
        return estimate > 1 + tolerance ? below : above;
    }

    /** The factor between the estimate and the tolerated ratio; at least 1. */
    private double gapTo(double tolerance) {
        double gap = estimate / (1 + tolerance);
        return Math.max(gap, 1 / gap);
    }

    /** What it would take to tell. */
    public String remedy(double tolerance) {
        OptionalLong needed = runsNeeded(tolerance);
        return needed.isPresent()
                ? "about " + needed.getAsLong() + " runs of each are needed"
                : "a figure is only a lower bound; if instances are undecided, raise limit";
    }

    /** The ratio with its interval. */
    public String text() {
        return String.format(Locale.ROOT, "%.3f [%.3f, %.3f]", estimate, low(), high())
                .replace("Infinity", "inf")
                .replace("NaN", "-");
    }
}
