package dev.earshot.verifier.prove.reduction.senders;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The conjecture that some sets of processes are together no larger than others. A set is given by its condition on one
 * variable.
 *
 * <p>A proof never assumes the conjecture, only that it {@linkplain #holds holds} or some process is an
 * {@linkplain #exception exception}. That is true of any sets: a sum of sizes is the sum, over all processes, of the
 * number of sets that each is in. If the first sum is the larger one, so is one of its terms. So a badly chosen bound
 * can lose a proof, and cannot make one.
 */
public record CardinalityConjecture(List<Term> smaller, List<Term> larger) {
    /** Copies the lists. */
    public CardinalityConjecture {
        smaller = List.copyOf(smaller);
        larger = List.copyOf(larger);
    }

    /** The inequality, given the size of a set by its condition. */
    public Term holds(UnaryOperator<Term> size) {
        return Terms.le(sum(smaller, size), sum(larger, size));
    }

    /** That the variable is in more of the smaller sets than of the larger ones. */
    public Term exception() {
        List<Term> cases = new ArrayList<>();
        for (int k = 1; k <= smaller.size(); k++) {
            cases.add(Terms.and(atLeast(k, smaller), Terms.not(atLeast(k, larger))));
        }
        return Terms.or(cases);
    }

    private static Term sum(List<Term> sets, UnaryOperator<Term> size) {
        return Terms.add(sets.stream().map(size).toArray(Term[]::new));
    }

    private static Term atLeast(int k, List<Term> conditions) {
        if (k == 0 || conditions.size() < k) {
            return Literal.of(k == 0);
        }
        List<Term> rest = conditions.subList(1, conditions.size());
        return Terms.or(Terms.and(conditions.get(0), atLeast(k - 1, rest)), atLeast(k, rest));
    }
}
