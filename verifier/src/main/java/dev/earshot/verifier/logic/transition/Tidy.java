package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Brings terms that follow the jumps of bytecode into the form in which people write them: it moves negations inside
 * disjunctions, merges choices that repeat a value, and writes tests of positions as {@linkplain PositionIntervals intervals}.
 */
final class Tidy {
    private Tidy() {}

    private static final int PASSES = 4;

    /** Equal terms, no larger, of terms that share parts. */
    static UnaryOperator<Term> terms() {
        UnaryOperator<Term> pass = Rewriting.rewriter(Tidy::rule);
        return term -> {
            Term tidy = term;
            for (int i = 0; i < PASSES; i++) {
                Term next = pass.apply(tidy);
                if (next == tidy) {
                    return tidy;
                }
                tidy = next;
            }
            return tidy;
        };
    }

    private static Term rule(Term term) {
        if (!(term instanceof Apply apply)) {
            return term;
        }
        Term intervals = PositionIntervals.normalised(apply);
        if (!intervals.equals(term)) {
            return intervals;
        }
        if (apply.is(Operator.NOT) && apply.argument(0) instanceof Apply inner && inner.is(Operator.OR)) {
            return Terms.and(inner.arguments().stream().map(Tidy::negated).toList());
        }
        if (apply.is(Operator.AND)) {
            return withoutAbsorbed(apply);
        }
        if (!apply.is(Operator.ITE)) {
            return term;
        }
        Term condition = apply.argument(0);
        Term then = apply.argument(1);
        Term otherwise = apply.argument(2);
        if (isImplication(condition)) {
            return rule(Terms.ite(rule(Terms.not(condition)), otherwise, then));
        }
        Term merged = merged(condition, then, otherwise);
        if (merged == null) {
            merged = merged(Terms.not(condition), otherwise, then);
        }
        return merged != null ? merged : term;
    }

    /** {@code (a || b) && a} is {@code a}. A loop over rows leaves that around its quantifier, and b would have laws of its own. */
    private static Term withoutAbsorbed(Apply conjunction) {
        List<Term> ofRows = conjunction.arguments().stream()
                .filter(it -> it instanceof Bind && Rewriting.functions(it).contains(Function.POSITION))
                .toList();
        List<Term> kept = conjunction.arguments().stream()
                .filter(it -> ofRows.contains(it) || Collections.disjoint(alternatives(it), ofRows))
                .toList();
        return kept.size() == conjunction.arity() ? conjunction : Terms.and(kept);
    }

    /** The operands of a disjunction, which may be written as a negated conjunction. */
    private static List<Term> alternatives(Term formula) {
        return formula instanceof Apply not && not.is(Operator.NOT)
                ? not.argument(0).operands(Operator.AND).stream()
                        .map(Terms::not)
                        .toList()
                : formula.operands(Operator.OR);
    }

    /** Whether it is a disjunction with a negation: it says under which conjunction the other branch is taken. */
    private static boolean isImplication(Term condition) {
        return condition instanceof Apply apply
                && apply.is(Operator.OR)
                && apply.arguments().stream().anyMatch(part -> part instanceof Apply inner && inner.is(Operator.NOT));
    }

    private static Term negated(Term term) {
        return rule(Terms.not(term));
    }

    /** One choice where the first branch chooses again, and one outcome of that is the second branch. */
    private static Term merged(Term condition, Term then, Term otherwise) {
        if (!(then instanceof Apply inner)) {
            return null;
        }
        if (inner.is(Operator.ITE) && inner.argument(2) == otherwise) {
            return rule(Terms.ite(Terms.and(condition, inner.argument(0)), inner.argument(1), otherwise));
        }
        if (inner.is(Operator.ITE) && inner.argument(1) == otherwise) {
            return rule(
                    Terms.ite(Terms.and(condition, rule(Terms.not(inner.argument(0)))), inner.argument(2), otherwise));
        }
        if (then.sort() == Sort.BOOL && (inner.is(Operator.OR) || inner.is(Operator.AND))) {
            return absorbed(condition, inner, otherwise);
        }
        return null;
    }

    /** {@code c ? a || d : d} is {@code c && a || d}; {@code c ? a && d : d} is {@code (!c || a) && d}. */
    private static Term absorbed(Term condition, Apply then, Term otherwise) {
        Operator operator = (Operator) then.symbol();
        List<Term> common =
                otherwise instanceof Apply apply && apply.is(operator) ? apply.arguments() : List.of(otherwise);
        if (!then.arguments().containsAll(common)) {
            return null;
        }
        List<Term> rest = new ArrayList<>(then.arguments());
        rest.removeAll(common);
        return operator == Operator.OR
                ? Terms.or(Terms.and(condition, Terms.or(rest)), otherwise)
                : Terms.and(Terms.or(rule(Terms.not(condition)), Terms.and(rest)), otherwise);
    }
}
