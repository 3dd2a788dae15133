package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A domain of consecutive integers, such as the indices of a stored list. Its size is a difference, so it can be counted
 * although it may exceed n.
 *
 * @param condition does not depend on the index; without it the domain is empty
 * @param to is excluded
 */
@NullMarked
public record IndexInterval(Var index, Term condition, Term from, Term to) {
    /** Empty unless the domain has one integer variable, and says nothing of it but lower and upper bounds. */
    public static Optional<IndexInterval> of(FoldDomain domain) {
        if (domain.variables().size() != 1
                || domain.variables().get(0).sort() != Sort.INT
                || !domain.identity().isEmpty()) {
            return Optional.empty();
        }
        Var index = domain.variables().get(0);
        List<Term> conditions = new ArrayList<>();
        List<Term> starts = new ArrayList<>();
        List<Term> ends = new ArrayList<>();
        for (Term conjunct : domain.member().operands(Operator.AND)) {
            if (!domain.varies(conjunct)) {
                conditions.add(conjunct);
                continue;
            }
            if (!(conjunct instanceof Apply test
                    && (test.is(Operator.LT) || test.is(Operator.LE))
                    && test.argument(0).sort() == Sort.INT)) {
                return Optional.empty();
            }
            // the test says that the slack is not negative
            Term slack = Terms.add(
                    Terms.sub(test.argument(1), test.argument(0)), Terms.integer(test.is(Operator.LT) ? -1 : 0));
            Term start = Terms.sub(index, slack);
            Term end = Terms.add(index, slack, Terms.integer(1));
            if (!domain.varies(start)) {
                starts.add(start);
            } else if (!domain.varies(end)) {
                ends.add(end);
            } else {
                return Optional.empty();
            }
        }
        return starts.stream()
                .reduce((one, other) -> isAtMost(one, other) ? other : Terms.ite(Terms.le(other, one), one, other))
                .flatMap(from -> ends.stream()
                        .reduce((one, other) ->
                                isAtMost(other, one) ? other : Terms.ite(Terms.le(one, other), one, other))
                        .map(to -> new IndexInterval(index, Terms.and(conditions), from, to)));
    }

    /** As {@link #of}, if the domain is also traversed from the lowest index up. */
    public static Optional<IndexInterval> ascending(FoldDomain domain) {
        return of(domain).filter(it -> domain.order().keys().equals(List.of(new ElementOrder.Key(it.index(), false))));
    }

    private static boolean isAtMost(Term one, Term other) {
        return LinearArithmeticProver.follows(Terms.and(), Terms.le(one, other));
    }

    /** The number of its integers. */
    public Term size() {
        Term exists = Terms.and(condition, isAtMost(from, to) ? Terms.and() : Terms.lt(from, to));
        return Terms.ite(exists, Terms.sub(to, from), Terms.integer(0));
    }
}
