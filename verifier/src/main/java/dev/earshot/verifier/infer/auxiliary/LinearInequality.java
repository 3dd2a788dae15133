package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A linear inequality: a sum is at least 0.
 *
 * @param provided another sum that must be known to be at least 0 for this to hold
 */
record LinearInequality(LinearSum nonNegative, Optional<LinearSum> provided) {
    /** Conditions share their parts, so one that is nested deeper than this may have exponentially many. */
    private static final int DEEPEST = 6;

    private LinearInequality(LinearSum nonNegative) {
        this(nonNegative, Optional.empty());
    }

    /**
     * The facts among the conjuncts of a condition.
     *
     * @param processes those for which universal quantifiers are instantiated, outermost first
     */
    static List<LinearInequality> of(Term condition, List<? extends Term> processes) {
        return of(condition, processes, 0);
    }

    private static List<LinearInequality> of(Term condition, List<? extends Term> processes, int depth) {
        List<LinearInequality> facts = new ArrayList<>();
        collect(condition, processes, depth, facts);
        return facts;
    }

    /** The facts about a quotient, by which its remainder is bounded. */
    static List<LinearInequality> ofQuotient(Apply quotient) {
        long divisor = ((Literal) quotient.argument(1)).value();
        LinearSum dividend = LinearSum.of(quotient.argument(0));
        LinearSum remainder = dividend.minus(LinearSum.of(quotient).times(divisor));
        return List.of(
                new LinearInequality(remainder.plus(divisor - 1)),
                new LinearInequality(remainder.times(-1).plus(divisor - 1)),
                new LinearInequality(remainder, Optional.of(dividend)));
    }

    private static void collect(
            Term condition, List<? extends Term> processes, int depth, List<LinearInequality> facts) {
        if (depth > DEEPEST) {
            return;
        }
        if (condition instanceof Bind all && all.is(Binder.FOR_ALL)) {
            int count = all.variables().size();
            if (count <= processes.size() && all.variables().stream().allMatch(it -> it.sort() == Sort.PID)) {
                collect(
                        Rewriting.instantiate(all, processes),
                        processes.subList(count, processes.size()),
                        depth,
                        facts);
            }
        } else if (condition instanceof Apply all && all.is(Operator.AND)) {
            all.arguments().forEach(part -> collect(part, processes, depth + 1, facts));
        } else if (condition instanceof Apply any && any.is(Operator.OR)) {
            any.arguments().stream()
                    .map(part -> of(part, processes, depth + 1))
                    .reduce(LinearInequality::common)
                    .ifPresent(facts::addAll);
        } else if (condition instanceof Apply not && not.is(Operator.NOT) && not.argument(0) instanceof Apply negated) {
            if (negated.is(Operator.OR)) {
                negated.arguments().forEach(part -> collect(Terms.not(part), processes, depth + 1, facts));
            } else if (compares(negated, Operator.EQ)) {
                // who has not reached the end of a range is one step away from it
                for (LinearSum gap : List.of(gap(negated), gap(negated).times(-1))) {
                    facts.add(new LinearInequality(gap.plus(-1), Optional.of(gap)));
                }
            }
        } else if (condition instanceof Apply comparison) {
            if (compares(comparison, Operator.LE)) {
                add(gap(comparison), facts);
            } else if (compares(comparison, Operator.LT)) {
                add(gap(comparison).plus(-1), facts);
            } else if (compares(comparison, Operator.EQ)) {
                add(gap(comparison), facts);
                add(gap(comparison).times(-1), facts);
            }
        }
    }

    /** Adds that a sum is at least 0, and what that says in both cases of an absolute value or the like. */
    private static void add(LinearSum sum, List<LinearInequality> facts) {
        facts.add(new LinearInequality(sum));
        for (Term atom : sum.factors().keySet()) {
            if (atom instanceof Apply choice && choice.is(Operator.ITE) && isPlain(choice.argument(0))) {
                Term condition = choice.argument(0);
                facts.addAll(common(
                        inCase(condition, sum, choice, choice.argument(1)),
                        inCase(Terms.not(condition), sum, choice, choice.argument(2))));
            }
        }
    }

    /** Whether a condition has no choice in it, so that taking it apart does not branch further. */
    private static boolean isPlain(Term condition) {
        return !Rewriting.contains(condition, part -> part instanceof Apply apply && apply.is(Operator.ITE));
    }

    private static List<LinearInequality> inCase(Term condition, LinearSum sum, Term choice, Term chosen) {
        List<LinearInequality> facts = of(condition, List.of());
        facts.add(new LinearInequality(
                sum.plus(LinearSum.of(chosen).minus(LinearSum.of(choice)).times(sum.factor(choice)))));
        return facts;
    }

    /** What follows from either list: of two facts that differ in their constants only, the weaker. */
    private static List<LinearInequality> common(List<LinearInequality> some, List<LinearInequality> others) {
        Set<LinearInequality> common = new LinkedHashSet<>();
        for (LinearInequality one : some) {
            for (LinearInequality other : others) {
                LinearSum difference = one.nonNegative.minus(other.nonNegative);
                if (one.provided.isEmpty()
                        && other.provided.isEmpty()
                        && difference.factors().isEmpty()) {
                    common.add(difference.constant().signum() > 0 ? one : other);
                }
            }
        }
        return new ArrayList<>(common);
    }

    private static boolean compares(Apply term, Operator operator) {
        return term.is(operator) && term.argument(0).sort() == Sort.INT;
    }

    /** The right side less the left one. */
    private static LinearSum gap(Apply comparison) {
        return LinearSum.of(comparison.argument(1)).minus(LinearSum.of(comparison.argument(0)));
    }
}
