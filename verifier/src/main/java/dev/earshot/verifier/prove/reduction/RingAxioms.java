package dev.earshot.verifier.prove.reduction;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a proof knows of {@link Function#POSITION} and {@link Function#IN_TURN}. A remainder by n is not linear, but
 * within one lap it is.
 */
final class RingAxioms {
    private RingAxioms() {}

    /**
     * None, unless the clauses speak of the ring. Laps say nothing new of positions alone, and cost an instance for
     * each pair.
     */
    static List<Clause> of(List<Clause> clauses, ClauseEncoding encoding) {
        List<Function> used = clauses.stream()
                .flatMap(clause -> Rewriting.functions(clause.matrix()).stream())
                .filter(function -> function.role() == Role.RING)
                .toList();
        if (used.contains(Function.IN_TURN)) {
            // the last axiom has an instance for each pair
            return encoding.has(EncodingFeature.FEW_INSTANCES) ? all().subList(0, 2) : all();
        }
        if (used.isEmpty()) {
            return List.of();
        }
        boolean hasSets = clauses.stream()
                .anyMatch(clause -> Rewriting.functions(clause.matrix()).contains(Sets.CARD));
        return encoding.has(EncodingFeature.FEW_INSTANCES) && hasSets ? List.of(range()) : all().subList(0, 1);
    }

    /** The first conjunct of the axiom of positions, which is all that bounds on integers need. */
    private static Clause range() {
        Var p = Var.fresh("p", Sort.PID);
        Term ofP = apply(Function.POSITION, p);
        return new Clause("position", List.of(p), isPosition(ofP), List.of(List.of(ofP)));
    }

    /** The axiom of positions, and then those of laps. */
    static List<Clause> all() {
        Var p = Var.fresh("p", Sort.PID);
        Var i = Var.fresh("i", Sort.INT);
        Var k = Var.fresh("k", Sort.INT);
        Term ofP = apply(Function.POSITION, p);
        Term first = apply(Function.IN_TURN, i);
        Term second = apply(Function.IN_TURN, k);
        Term ofFirst = apply(Function.POSITION, first);
        Term ahead = sub(apply(Function.POSITION, second), ofFirst);
        Term steps = sub(k, i);
        List<Term> laps = Stream.of(i, add(i, n()), sub(i, n()))
                .map(position -> implies(isPosition(position), eq(ofFirst, position)))
                .toList();
        return List.of(
                new Clause(
                        "position",
                        List.of(p),
                        and(isPosition(ofP), eq(apply(Function.IN_TURN, ofP), p)),
                        List.of(List.of(ofP), List.of(apply(Triggers.seed(Sort.PID), p)))),
                new Clause("first laps", List.of(i), and(laps), List.of(List.of(first))),
                new Clause(
                        "one lap",
                        List.of(i, k),
                        implies(
                                and(le(integer(0), steps), le(steps, n())),
                                or(eq(ahead, steps), eq(ahead, sub(steps, n())))),
                        List.of(List.of(first, second))));
    }

    /** A bound on the size of the set of all q with the condition, if that says that q stands before position k. */
    static Optional<Term> ofSize(Term size, Var q, Term condition, Var k) {
        return condition == lt(apply(Function.POSITION, q), k)
                ? Optional.of(or(lt(k, integer(0)), le(size, k)))
                : Optional.empty();
    }

    private static Term isPosition(Term number) {
        return and(le(integer(0), number), lt(number, n()));
    }
}
