package dev.earshot.verifier.routine;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Binder;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * That a sum is at least 0.
 *
 * @param provided another sum that must be known to be at least 0 for this to hold
 */
record Fact(Sum nonNegative, Optional<Sum> provided) {
    private Fact(Sum nonNegative) {
        this(nonNegative, Optional.empty());
    }

    /**
     * The facts among the conjuncts of a condition.
     *
     * @param processes those for which universal quantifiers are instantiated, outermost first
     */
    static List<Fact> of(Term condition, List<? extends Term> processes) {
        List<Fact> facts = new ArrayList<>();
        collect(condition, processes, facts);
        return facts;
    }

    /** The facts about a quotient, by which its remainder is bounded. */
    static List<Fact> ofQuotient(Apply quotient) {
        long divisor = ((Literal) quotient.argument(1)).value();
        Sum dividend = Sum.of(quotient.argument(0));
        Sum remainder = dividend.minus(Sum.of(quotient).times(divisor));
        return List.of(
                new Fact(remainder.plus(divisor - 1)),
                new Fact(remainder.times(-1).plus(divisor - 1)),
                new Fact(remainder, Optional.of(dividend)));
    }

    private static void collect(Term condition, List<? extends Term> processes, List<Fact> facts) {
        if (condition instanceof Bind all && all.is(Binder.FOR_ALL)) {
            int count = all.variables().size();
            if (count <= processes.size() && all.variables().stream().allMatch(it -> it.sort() == Sort.PID)) {
                collect(Rewriting.instantiate(all, processes), processes.subList(count, processes.size()), facts);
            }
        } else if (condition instanceof Apply all && all.is(Operator.AND)) {
            all.arguments().forEach(part -> collect(part, processes, facts));
        } else if (condition instanceof Apply not && not.is(Operator.NOT) && not.argument(0) instanceof Apply negated) {
            if (negated.is(Operator.OR)) {
                negated.arguments().forEach(part -> collect(Terms.not(part), processes, facts));
            } else if (compares(negated, Operator.EQ)) {
                // who has not reached the end of a range is one step away from it
                for (Sum gap : List.of(gap(negated), gap(negated).times(-1))) {
                    facts.add(new Fact(gap.plus(-1), Optional.of(gap)));
                }
            }
        } else if (condition instanceof Apply comparison) {
            if (compares(comparison, Operator.LE)) {
                facts.add(new Fact(gap(comparison)));
            } else if (compares(comparison, Operator.LT)) {
                facts.add(new Fact(gap(comparison).plus(-1)));
            } else if (compares(comparison, Operator.EQ)) {
                facts.add(new Fact(gap(comparison)));
                facts.add(new Fact(gap(comparison).times(-1)));
            }
        }
    }

    private static boolean compares(Apply term, Operator operator) {
        return term.is(operator) && term.argument(0).sort() == Sort.INT;
    }

    /** The right side less the left one. */
    private static Sum gap(Apply comparison) {
        return Sum.of(comparison.argument(1)).minus(Sum.of(comparison.argument(0)));
    }
}
