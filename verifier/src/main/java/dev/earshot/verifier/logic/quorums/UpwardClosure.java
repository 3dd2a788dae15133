package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Frees the test of a set from all that a larger set could fail, and from all that is not about the set. The branches of
 * the code leave such conditions in a guard: "site 1, or else site 2" reads as {@code s1 || !s1 && s2}.
 */
@NullMarked
final class UpwardClosure {
    /** The cases of more atoms are not gone through. */
    private static final int MOST_ATOMS = 12;

    /** The tests that grow with the set. */
    private final Set<Term> atoms = new LinkedHashSet<>();

    private final CanonicalForm canonical = new CanonicalForm();
    private final TermMemo<Term> done = new TermMemo<>();
    private boolean hasNegatedAtom;
    private boolean hasOversizedTest;

    private UpwardClosure() {}

    /**
     * Returns true if a test of the set is too large, since the other tests alone would accept sets that the guard rejects.
     *
     * @param guard in canonical form, with {@link QuorumSystem#MEMBER} for the set
     */
    static Term of(Term guard) {
        UpwardClosure closure = new UpwardClosure();
        Term test = closure.ofSet(guard);
        if (closure.hasOversizedTest) {
            return Literal.TRUE;
        }
        if (!closure.hasNegatedAtom || closure.atoms.size() > MOST_ATOMS) {
            return test;
        }
        return Terms.or(closure.minimal(test, List.copyOf(closure.atoms)).stream()
                .map(Terms::and)
                .toList());
    }

    private Term ofSet(Term formula) {
        return done.of(formula, this::withoutOtherConditions);
    }

    private Term withoutOtherConditions(Term formula) {
        if (formula instanceof Apply join && (join.is(Operator.AND) || join.is(Operator.OR))) {
            return Terms.rebuild(
                    join.symbol(), join.arguments().stream().map(this::ofSet).toList());
        }
        if (formula instanceof Apply choice && choice.is(Operator.ITE)) {
            return ofSet(canonical.of(Terms.or(
                    Terms.and(choice.argument(0), choice.argument(1)),
                    Terms.and(Terms.not(choice.argument(0)), choice.argument(2)))));
        }
        if (!QuorumSystem.isTest(formula)) {
            hasOversizedTest |= QuorumSystem.isAboutSet(formula);
            return formula.free().isEmpty() && QuorumSystem.isFixed(formula) ? formula : Literal.TRUE;
        }
        if (formula instanceof Apply not
                && not.is(Operator.NOT)
                && not.argument(0) instanceof Apply unequal
                && isEquation(unequal)) {
            return Terms.or(
                    ofSet(canonical.of(Terms.lt(unequal.argument(0), unequal.argument(1)))),
                    ofSet(canonical.of(Terms.lt(unequal.argument(1), unequal.argument(0)))));
        }
        if (formula instanceof Apply equation && isEquation(equation)) {
            return Terms.and(
                    ofSet(canonical.of(Terms.le(equation.argument(0), equation.argument(1)))),
                    ofSet(canonical.of(Terms.le(equation.argument(1), equation.argument(0)))));
        }
        boolean shrinks = new QuorumSystem(formula).shrinks();
        Term atom = shrinks ? canonical.of(Terms.not(formula)) : formula;
        // as in the halves of "count == 0", and of "count == the size of the site"
        if (new QuorumSystem(atom).ofAllOrNone(false).equals(Literal.TRUE)) {
            return Literal.of(!shrinks);
        }
        if (new QuorumSystem(atom).ofAllOrNone(true).equals(Literal.FALSE)) {
            return Literal.of(shrinks);
        }
        hasNegatedAtom |= shrinks;
        atoms.add(atom);
        return shrinks ? Terms.not(atom) : atom;
    }

    private static boolean isEquation(Apply test) {
        return test.is(Operator.EQ) && test.argument(0).sort() == Sort.INT;
    }

    /** The least sets of these atoms with which the formula can hold, each with what else it then needs. */
    private List<List<Term>> minimal(Term formula, List<Term> open) {
        if (open.isEmpty() || formula instanceof Literal) {
            return formula.equals(Literal.FALSE)
                    ? List.of()
                    : List.of(formula.equals(Literal.TRUE) ? List.of() : List.of(formula));
        }
        List<Term> rest = open.subList(1, open.size());
        List<List<Term>> without = minimal(given(formula, open.get(0), false), rest);
        Stream<List<Term>> with = minimal(given(formula, open.get(0), true), rest).stream()
                .filter(it -> without.stream().noneMatch(it::containsAll))
                .map(it -> Stream.concat(Stream.of(open.get(0)), it.stream()).toList());
        return Stream.concat(without.stream(), with).toList();
    }

    private static Term given(Term formula, Term atom, boolean value) {
        Term denial = Terms.not(atom);
        return Rewriting.rewrite(
                formula, it -> it.equals(atom) || it.equals(denial) ? Literal.of(it.equals(atom) == value) : it);
    }
}
