package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance.Witness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Puts an author's witnesses into the existentials of a claim. */
@NullMarked
public final class WitnessInstantiation {
    private WitnessInstantiation() {}

    /**
     * An equivalent of the reading in which each outermost existential has its witnesses as further disjuncts. So a
     * counterexample to it breaks the claim, and a witness need be right only in some states.
     */
    public static Term goal(GuidedClaim claim, GuidedClaim.At at) {
        List<Witness> here = claim.guidance().witnesses(at.round());
        return here.isEmpty() ? at.formula() : new Placing(here, Terms::or).in(at.formula(), true, null);
    }

    /** The formula with the witnesses in place of its existentials, which implies it; itself if they fit none. */
    public static Term only(List<Witness> witnesses, Term formula) {
        return new Placing(witnesses, (existential, chosen) -> chosen).in(formula, true, null);
    }

    /**
     * Finds the outermost existentials over processes, below conjunctions, disjunctions, negations and universals.
     *
     * @param join what replaces an existential, given itself and the formula that one of the witnesses is right
     */
    private record Placing(List<Witness> witnesses, BinaryOperator<Term> join, Map<Position, Term> done) {
        private record Position(
                Term formula, boolean isPositive, @Nullable Var each) {}

        Placing(List<Witness> witnesses, BinaryOperator<Term> join) {
            this(witnesses, join, new HashMap<>());
        }

        /** @param each the process of the nearest universal around the formula */
        Term in(Term formula, boolean isPositive, @Nullable Var each) {
            Position position = new Position(formula, isPositive, each);
            Term placed = done.get(position);
            if (placed == null) {
                placed = place(formula, isPositive, each);
                done.put(position, placed);
            }
            return placed;
        }

        private Term place(Term formula, boolean isPositive, @Nullable Var each) {
            if (formula instanceof Apply apply && apply.is(Operator.NOT)) {
                return Terms.not(in(apply.argument(0), !isPositive, each));
            }
            if (formula instanceof Apply apply && (apply.is(Operator.AND) || apply.is(Operator.OR))) {
                List<Term> parts = apply.arguments().stream()
                        .map(part -> in(part, isPositive, each))
                        .toList();
                return parts.equals(apply.arguments())
                        ? formula
                        : apply.is(Operator.AND) ? Terms.and(parts) : Terms.or(parts);
            }
            if (!(formula instanceof Bind bind)
                    || bind.is(Binder.COUNT)
                    || bind.variables().stream().anyMatch(variable -> variable.sort() != Sort.PID)) {
                return formula;
            }
            List<Var> bound = bind.variables();
            if (bind.is(Binder.FOR_ALL) == isPositive) {
                Term body = in(bind.body(), isPositive, bound.get(bound.size() - 1));
                return body.equals(bind.body())
                        ? formula
                        : isPositive ? Terms.forAll(bound, body) : Terms.exists(bound, body);
            }
            Term inner =
                    Terms.exists(bound.subList(1, bound.size()), isPositive ? bind.body() : Terms.not(bind.body()));
            List<Term> ways = new ArrayList<>();
            for (Witness witness : witnesses) {
                if (each != null || !witness.condition().free().contains(witness.p())) {
                    ways.add(chosen(witness, each == null ? witness.p() : each, bound.get(0), inner));
                }
            }
            if (ways.isEmpty()) {
                return formula;
            }
            return isPositive
                    ? join.apply(formula, Terms.or(ways))
                    : Terms.not(join.apply(Terms.not(formula), Terms.or(ways)));
        }

        /** Some process satisfies the witness's condition, and the body holds of all that do. */
        private static Term chosen(Witness witness, Var each, Var variable, Term body) {
            Var some = Var.fresh("w", Sort.PID);
            Term condition = witness.of(each, some);
            if (condition instanceof Apply equal && equal.is(Operator.EQ)) {
                for (int side = 0; side < 2; side++) {
                    Term named = equal.argument(1 - side);
                    if (equal.argument(side).equals(some) && !named.free().contains(some)) {
                        return Rewriting.substitute(body, variable, named);
                    }
                }
            }
            Var any = Var.fresh("w", Sort.PID);
            return Terms.and(
                    Terms.exists(some, condition),
                    Terms.forAll(any, Terms.implies(witness.of(each, any), Rewriting.substitute(body, variable, any))));
        }
    }
}
