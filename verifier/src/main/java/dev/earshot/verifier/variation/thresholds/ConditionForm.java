package dev.earshot.verifier.variation.thresholds;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The conditions among which one is derived: one or two linear inequalities over the parameters and n. Of two conditions,
 * the more liberal one allows more points in small groups.
 *
 * @param parameters how many there are
 * @param weight the most that the absolute values of the factors in an inequality add up to
 * @param largestGroup the points are counted up to this n, unless the ranges allow only larger groups
 */
public record ConditionForm(int parameters, int weight, int largestGroup) {
    /** A sum is compared with a constant of at most this absolute value. */
    public static final int LARGEST_CONSTANT = 3;

    /** The ranges must allow a group of at most this size, since runs are executed. */
    public static final int LARGEST_FIRST_GROUP = 200;

    /** The ranges must allow parameters of at most this absolute value, so that no sum overflows. */
    public static final int LARGEST_FIRST_VALUE = 1_000_000;

    /** By the number of parameters. Each form has at most a few thousand sums, and as many points. */
    private static final List<ConditionForm> FORMS = List.of(
            new ConditionForm(1, 12, 60),
            new ConditionForm(2, 9, 24),
            new ConditionForm(3, 9, 11),
            new ConditionForm(4, 7, 7));

    /** The most parameters for which a condition is derived. */
    public static final int MOST_PARAMETERS = FORMS.size();

    static ConditionForm of(int parameters) {
        return FORMS.get(parameters - 1);
    }

    /** The factors of all sums that have a parameter and no common divisor, the simplest first. */
    List<List<Integer>> sums() {
        List<List<Integer>> sums = List.of(List.of());
        for (int i = 0; i <= parameters; i++) {
            List<List<Integer>> longer = new ArrayList<>();
            for (List<Integer> sum : sums) {
                int left = weight - weightOf(sum);
                for (int factor = left; factor >= -left; factor--) {
                    List<Integer> more = new ArrayList<>(sum);
                    more.add(factor);
                    longer.add(List.copyOf(more));
                }
            }
            sums = longer;
        }
        return sums.stream()
                .filter(sum -> weightOf(sum.subList(0, parameters)) > 0 && isReduced(sum))
                .sorted(Comparator.comparingInt(ConditionForm::weightOf))
                .toList();
    }

    private static int weightOf(List<Integer> factors) {
        return factors.stream().mapToInt(Math::abs).sum();
    }

    private static boolean isReduced(List<Integer> factors) {
        return factors.stream()
                .map(BigInteger::valueOf)
                .reduce(BigInteger.ZERO, BigInteger::gcd)
                .equals(BigInteger.ONE);
    }

    /** How many points the small groups have, with parameters from 0 to n. */
    int points() {
        return IntStream.rangeClosed(1, largestGroup)
                .map(n -> (int) Math.pow(n + 1, parameters))
                .sum();
    }
}
