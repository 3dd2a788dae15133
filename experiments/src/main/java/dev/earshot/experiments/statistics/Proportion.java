package dev.earshot.experiments.statistics;

import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.statistics.distribution.TDistribution;
import org.apache.commons.statistics.inference.AlternativeHypothesis;
import org.apache.commons.statistics.inference.FisherExactTest;

/** A proportion, estimated from trials, with 95 % intervals. */
public final class Proportion {
    private static final double RISK = 0.05;

    /** Two-sided 95 %. */
    private static final double Z95 = 1.959963984540054;

    private Proportion() {}

    /**
     * The part of the trials that succeeded, if they are independent (E. B. Wilson, "Probable inference, the law of
     * succession, and statistical inference", 1927).
     *
     * @throws IllegalArgumentException unless {@code 0 <= successes <= trials} and {@code trials >= 1}
     */
    public static Interval wilson(long successes, long trials) {
        check(successes, trials);
        if (trials == 0) {
            throw new IllegalArgumentException("no trials, of which no part is anything");
        }
        return wilson((double) successes / trials, trials, Z95);
    }

    /**
     * The fraction of successful trials, where trials within a group are correlated and groups are independent. It has
     * a Wilson interval for the effective sample size that the variance between groups implies (L. Kish, "Survey
     * Sampling", 1965; E. L. Korn, B. I. Graubard, "Confidence intervals for proportions with small expected number of
     * positive counts estimated from survey data", 1998). If all trials succeeded, or none, each group counts as one
     * trial. The result is empty if there are no trials.
     *
     * @param successes of each group
     * @param trials of each group; those without trials say nothing
     * @throws IllegalArgumentException unless each group has {@code 0 <= successes <= trials}
     */
    public static Optional<Interval> ofGroups(double[] successes, double[] trials) {
        double all = Arrays.stream(trials).sum();
        if (all == 0) {
            return Optional.empty();
        }
        double part = Arrays.stream(successes).sum() / all;
        int groups = 0;
        double squares = 0;
        for (int i = 0; i < trials.length; i++) {
            check(successes[i], trials[i]);
            groups += trials[i] > 0 ? 1 : 0;
            double off = successes[i] - part * trials[i];
            squares += off * off;
        }
        if (part == 0 || part == 1 || groups == 1) {
            return Optional.of(wilson(part, groups, Z95));
        }
        double variance = squares * groups / (groups - 1) / (all * all);
        double t = TDistribution.of(groups - 1).inverseSurvivalProbability(RISK / 2);
        double effective = variance == 0 ? all : Math.min(all, part * (1 - part) / variance);
        return Optional.of(wilson(part, effective, t));
    }

    /**
     * The p-value of Fisher's one-sided exact test: the probability, if both proportions are equal, that at least this
     * many of the successes are among the second trials (R. A. Fisher, "The logic of inductive inference", 1935).
     *
     * @throws IllegalArgumentException unless {@code 0 <= successes <= trials} for both, and both have trials
     */
    public static double grew(int successes, int trials, int secondSuccesses, int secondTrials) {
        check(successes, trials);
        check(secondSuccesses, secondTrials);
        if (successes + secondSuccesses == 0 || successes + secondSuccesses == trials + secondTrials) {
            // all values are equal, so the test has no distribution
            return 1;
        }
        int[][] table = {
            {secondSuccesses, secondTrials - secondSuccesses}, {successes, trials - successes},
        };
        return FisherExactTest.withDefaults()
                .with(AlternativeHypothesis.GREATER_THAN)
                .test(table)
                .getPValue();
    }

    private static void check(double successes, double trials) {
        if (!(successes >= 0 && successes <= trials)) {
            throw new IllegalArgumentException(successes + " successes of " + trials + " trials");
        }
    }

    private static Interval wilson(double part, double trials, double z) {
        double z2 = z * z;
        double centre = (part + z2 / (2 * trials)) / (1 + z2 / trials);
        double half = z / (1 + z2 / trials) * Math.sqrt(part * (1 - part) / trials + z2 / (4 * trials * trials));
        return new Interval(
                part == 0 ? 0 : Math.max(0, centre - half), part, part == 1 ? 1 : Math.min(1, centre + half));
    }
}
