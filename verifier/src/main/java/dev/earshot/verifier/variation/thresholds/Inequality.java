package dev.earshot.verifier.variation.thresholds;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A weighted sum of the parameters and n is at least a bound. A point lists the values of the parameters, and then n.
 *
 * @param factors in the order of a point
 */
record Inequality(List<Integer> factors, int bound) {
    Inequality {
        factors = List.copyOf(factors);
    }

    int sum(int[] point) {
        int sum = 0;
        for (int i = 0; i < point.length; i++) {
            sum += factors.get(i) * point[i];
        }
        return sum;
    }

    boolean allows(int[] point) {
        return sum(point) >= bound;
    }

    Term formula(List<Term> variables) {
        return Terms.ge(sum(variables), Terms.integer(bound));
    }

    /** The points that it misses by exactly one. */
    Term justMissed(List<Term> variables) {
        return Terms.eq(sum(variables), Terms.integer(bound - 1));
    }

    private Term sum(List<Term> variables) {
        return Terms.add(IntStream.range(0, variables.size())
                .mapToObj(i -> Terms.mul(factors.get(i), variables.get(i)))
                .toArray(Term[]::new));
    }

    /**
     * As in {@code q1 + 2 q2 > 2 n}, with no negative number.
     *
     * @param times stands between a factor and its variable
     */
    String text(List<String> names, String times) {
        List<String> larger = terms(names, times, 1);
        List<String> smaller = terms(names, times, -1);
        boolean isStrict = bound > 0;
        int constant = isStrict ? bound - 1 : bound;
        if (constant != 0) {
            (constant > 0 ? smaller : larger).add(String.valueOf(Math.abs(constant)));
        }
        return side(larger) + (isStrict ? " > " : " >= ") + side(smaller);
    }

    /** The terms whose factors have this sign. That of n comes first. */
    private List<String> terms(List<String> names, String times, int sign) {
        List<String> terms = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            int factor = sign * factors.get(i);
            if (factor > 0) {
                terms.add(i == names.size() - 1 ? 0 : terms.size(), (factor == 1 ? "" : factor + times) + names.get(i));
            }
        }
        return terms;
    }

    private static String side(List<String> terms) {
        return terms.isEmpty() ? "0" : String.join(" + ", terms);
    }
}
