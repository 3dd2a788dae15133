package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.regions.LinearBound;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the reasons of one model ask of its counts, as linear bounds. They say less than the model's numbers do. */
final class SizeBounds {
    /** A larger constant is a limit of a type, which would only spoil the precision. */
    private static final long LARGEST = 1 << 16;

    private record Comparison(Apply formula, Binding binding) {}

    private final Problem problem;
    private final Valuation valuation;
    private final List<Comparison> comparisons = new ArrayList<>();

    SizeBounds(Problem problem, Valuation valuation) {
        this.problem = problem;
        this.valuation = valuation;
    }

    /** The value of this comparison of integers is a reason. */
    void note(Apply comparison, Binding binding) {
        comparisons.add(new Comparison(comparison, binding));
    }

    /** The bounds on counts, and on the integers that bounds relate to them. */
    List<LinearBound> linear() {
        Set<LinearBound> all = new LinkedHashSet<>();
        comparisons.forEach(comparison -> linearise(comparison.formula(), comparison.binding(), all));
        Set<Term> reached = new HashSet<>(counts(all));
        reached.add(Terms.n());
        List<LinearBound> related = new ArrayList<>();
        for (int before = -1; before < related.size(); ) {
            before = related.size();
            for (LinearBound bound : List.copyOf(all)) {
                if (!Collections.disjoint(reached, bound.factors().keySet())) {
                    reached.addAll(bound.factors().keySet());
                    related.add(bound);
                    all.remove(bound);
                }
            }
        }
        return related;
    }

    /** The counts that the bounds speak of. */
    List<Apply> counts(Iterable<LinearBound> bounds) {
        Set<Apply> counts = new LinkedHashSet<>();
        for (LinearBound bound : bounds) {
            for (Term term : bound.factors().keySet()) {
                if (term instanceof Apply use && problem.names.of(use.symbol()) != null) {
                    counts.add(use);
                }
            }
        }
        return List.copyOf(counts);
    }

    private void linearise(Apply comparison, Binding binding, Set<LinearBound> into) {
        Term left = comparison.argument(0);
        Term right = comparison.argument(1);
        int order = Long.compare(valuation.of(left, binding), valuation.of(right, binding));
        if (order == 0 && comparison.is(Operator.EQ)) {
            atMost(left, right, 0, binding, into);
            atMost(right, left, 0, binding, into);
        } else if (order < 0 || (order == 0 && comparison.is(Operator.LE))) {
            atMost(left, right, comparison.is(Operator.LE) ? 0 : 1, binding, into);
        } else {
            atMost(right, left, comparison.is(Operator.LT) ? 0 : 1, binding, into);
        }
    }

    private void atMost(Term smaller, Term greater, long gap, Binding binding, Set<LinearBound> into) {
        Sum difference = new Sum();
        if (difference.add(greater, 1, binding) && difference.add(smaller, -1, binding)) {
            difference.factors.values().removeIf(factor -> factor == 0);
            into.add(new LinearBound(difference.factors, difference.constant - gap));
        }
    }

    /** An integer in the case that the model takes, over one application for each cell. */
    private final class Sum {
        final Map<Term, Long> factors = new LinkedHashMap<>();
        long constant;

        /** Tells whether the term could be added. */
        boolean add(Term term, long times, Binding binding) {
            if (term instanceof Literal literal) {
                constant += times * literal.value();
                return isSmall(literal);
            }
            if (term instanceof Var variable) {
                Term ground = binding.of(variable);
                return ground != null && add(ground, times, Binding.NONE);
            }
            Apply apply = (Apply) term;
            if (apply.is(Operator.ITE)) {
                return add(apply.argument(valuation.of(apply.argument(0), binding) == 1 ? 1 : 2), times, binding);
            }
            if (apply.is(Operator.MUL) && apply.argument(0) instanceof Literal factor) {
                return isSmall(factor) && add(apply.argument(1), times * factor.value(), binding);
            }
            if (apply.is(Operator.ADD)) {
                return apply.arguments().stream().allMatch(summand -> add(summand, times, binding));
            }
            Apply ground = valuation.representative(apply, binding);
            if (ground != null) {
                factors.merge(ground, times, Long::sum);
            }
            return ground != null;
        }

        private static boolean isSmall(Literal number) {
            return -LARGEST <= number.value() && number.value() <= LARGEST;
        }
    }
}
