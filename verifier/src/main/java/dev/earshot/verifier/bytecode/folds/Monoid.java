package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The ways to accumulate in which the order of the elements does not matter. */
enum Monoid {
    SUM,
    OR,
    AND;

    private static final int MOST_WEIGHTS = 1_000;

    static List<Monoid> of(Sort sort) {
        return sort == Sort.INT ? List.of(SUM) : sort == Sort.BOOL ? List.of(OR, AND) : List.of();
    }

    Term zero() {
        return this == SUM ? Terms.integer(0) : Literal.of(this == AND);
    }

    Term plus(Term a, Term b) {
        return switch (this) {
            case SUM -> Terms.add(a, b);
            case OR -> Terms.or(a, b);
            case AND -> Terms.and(a, b);
        };
    }

    /** Whether nothing that is added can change the value. */
    Term absorbs(Term value) {
        return this == SUM ? Literal.FALSE : Terms.not(Terms.eq(value, zero()));
    }

    /** Whether the logic can state a total of such terms. */
    boolean canTotal(Term each) {
        return this != SUM || weights(each) != null;
    }

    Term total(FoldDomain domain, Term each) {
        if (this == AND) {
            // a condition on one key of a map is stated without the other keys
            FoldDomain failing = domain.where(Terms.and(
                    each.operands(Operator.OR).stream().map(Terms::not).toList()));
            return failing.reduced().domain().variables().isEmpty() ? Terms.not(failing.exists()) : domain.forAll(each);
        }
        if (this == OR) {
            return domain.where(each).exists();
        }
        List<Term> sum = new ArrayList<>();
        Objects.requireNonNull(weights(each)).forEach((weight, when) -> {
            if (weight != 0) {
                sum.add(Terms.mul(weight, domain.where(when).count()));
            }
        });
        return Terms.add(sum.toArray(Term[]::new));
    }

    /** When the term has which value; null unless it is one of few constants. */
    private static @Nullable Map<Long, Term> weights(Term term) {
        Map<Long, Term> weights = new LinkedHashMap<>();
        return weigh(term, Literal.TRUE, weights, new int[] {MOST_WEIGHTS}) ? weights : null;
    }

    private static boolean weigh(Term term, Term when, Map<Long, Term> weights, int[] budget) {
        if (term instanceof Literal literal) {
            weights.merge(literal.value(), when, Terms::or);
            return true;
        }
        List<Term> choices =
                SubtermRewriting.find(term, part -> part.sort() == Sort.INT && SubtermRewriting.is(Operator.ITE, part));
        if (choices.isEmpty() || budget[0]-- == 0) {
            return false;
        }
        Apply choice = (Apply) choices.get(0);
        return weigh(
                        SubtermRewriting.replace(term, choice, choice.argument(1)),
                        Terms.and(when, choice.argument(0)),
                        weights,
                        budget)
                && weigh(
                        SubtermRewriting.replace(term, choice, choice.argument(2)),
                        Terms.and(when, Terms.not(choice.argument(0))),
                        weights,
                        budget);
    }
}
