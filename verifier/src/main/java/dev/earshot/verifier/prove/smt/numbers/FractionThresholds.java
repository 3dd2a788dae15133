package dev.earshot.verifier.prove.smt.numbers;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Comparisons of nothing but counts and n, such as {@code 23 * n < 24 * count}. No field or parameter takes part, so their
 * constants are no reason to search larger integers.
 */
public final class FractionThresholds {
    private FractionThresholds() {}

    /** The formula with the value that each fraction of n has in a group of this size. */
    public static Term evaluated(Term formula, int n) {
        return Rewriting.rewrite(
                formula,
                part -> part instanceof Apply quotient
                                && quotient.is(Operator.DIV)
                                && Rewriting.functions(part).equals(Set.of(Function.N))
                        ? Rewriting.rewrite(part, it -> it.equals(Terms.n()) ? Terms.integer(n) : it)
                        : part);
    }

    /**
     * The formula with a comparison of the same counts, and without constants, for each such threshold. It means something
     * else, and serves only to choose the integers of a search.
     *
     * @param kept thresholds whose constants are at most this large stay as they are
     */
    public static Term withoutConstants(Term formula, long kept) {
        if (!Rewriting.contains(formula, part -> isLarger(part, kept))) {
            return formula;
        }
        return Rewriting.rewrite(formula, part -> isComparison(part) ? withoutConstants((Apply) part, kept) : part);
    }

    private static Term withoutConstants(Apply comparison, long kept) {
        Set<Term> leaves = new LinkedHashSet<>();
        comparison.arguments().forEach(side -> collectLeaves(side, leaves));
        boolean isOfSizes =
                leaves.stream().allMatch(it -> it instanceof Literal || it instanceof Bind || it.equals(Terms.n()));
        if (!isOfSizes || leaves.stream().noneMatch(it -> isLarger(it, kept))) {
            return comparison;
        }
        List<Term> counts = leaves.stream().filter(Bind.class::isInstance).toList();
        return Terms.le(counts.stream().reduce(Terms.integer(1), Terms::add), Terms.n());
    }

    private static void collectLeaves(Term number, Set<Term> leaves) {
        if (number instanceof Apply apply && (apply.is(Operator.ADD) || apply.is(Operator.MUL))) {
            apply.arguments().forEach(operand -> collectLeaves(operand, leaves));
        } else {
            leaves.add(number);
        }
    }

    private static boolean isComparison(Term term) {
        return term instanceof Apply apply
                && (apply.is(Operator.EQ) || apply.is(Operator.LE) || apply.is(Operator.LT))
                && apply.argument(0).sort() == Sort.INT;
    }

    private static boolean isLarger(Term term, long bound) {
        return term instanceof Literal number && (number.value() > bound || number.value() < -bound);
    }
}
