package dev.earshot.verifier.prove.reduction.systems;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that two formulas are equivalent, by cases on their atoms. It shares no code with the recogniser of quorums, whose
 * results it checks. It may miss an equivalence, and never claims a false one.
 */
@NullMarked
final class SameFormula {
    /** Enough for all cases of twelve atoms. Formulas that are written alike need far fewer. */
    private static final int MOST_SPLITS = 1 << 12;

    private int splits;

    private SameFormula() {}

    /** Whether the terms have the same value in every structure, for all values of their free variables. */
    static boolean holds(Term a, Term b) {
        SameFormula check = new SameFormula();
        // a comparison that the budget has ended may have misled those around it
        return check.same(a, b) && check.splits <= MOST_SPLITS;
    }

    private boolean same(Term a, Term b) {
        if (a.equals(b)) {
            return true;
        }
        if (!a.sort().equals(b.sort())) {
            return false;
        }
        if (a.sort() != Sort.BOOL) {
            return areAlike(a, b);
        }
        if (b instanceof Apply equation
                && equation.is(Operator.EQ)
                && equation.argument(0).sort() == Sort.INT
                && isConnective(a)) {
            Term left = equation.argument(0);
            Term right = equation.argument(1);
            return same(a, Terms.and(Terms.le(left, right), Terms.le(right, left)));
        }
        Set<Term> atoms = new LinkedHashSet<>();
        Set<Term> seen = new HashSet<>();
        collectAtoms(a, atoms, seen);
        collectAtoms(b, atoms, seen);
        // plain atoms come first, since their values simplify the bodies of the others
        Optional<Term> plain = atoms.stream()
                .filter(it -> !Rewriting.contains(it, Bind.class::isInstance))
                .findFirst();
        if (plain.isPresent()) {
            return ++splits <= MOST_SPLITS
                    && Stream.of(true, false)
                            .allMatch(value -> same(given(a, plain.get(), value), given(b, plain.get(), value)));
        }
        Map<Term, Term> letters = letters(atoms);
        return !letters.isEmpty() && same(withLetters(a, letters), withLetters(b, letters));
    }

    /** A new variable for each atom, the same for those that are alike, and its negation for those that are opposite. */
    private Map<Term, Term> letters(Set<Term> atoms) {
        Map<Term, Term> letters = new LinkedHashMap<>();
        for (Term atom : atoms) {
            Term letter = letters.entrySet().stream()
                    .flatMap(known -> areAlike(atom, known.getKey())
                            ? Stream.of(known.getValue())
                            : areOpposite(atom, known.getKey())
                                    ? Stream.of(Terms.not(known.getValue()))
                                    : Stream.empty())
                    .findFirst()
                    .orElseGet(() -> Var.fresh("letter" + letters.size(), Sort.BOOL));
            letters.put(atom, letter);
        }
        return letters;
    }

    private static Term withLetters(Term formula, Map<Term, Term> letters) {
        Term known = letters.get(formula);
        if (known == null && formula instanceof Apply connective) {
            known = Terms.rebuild(
                    connective.symbol(),
                    connective.arguments().stream()
                            .map(it -> withLetters(it, letters))
                            .toList());
            letters.put(formula, known);
        }
        return known == null ? formula : known;
    }

    private static void collectAtoms(Term formula, Set<Term> atoms, Set<Term> seen) {
        if (!seen.add(formula)) {
            return;
        }
        if (isConnective(formula)) {
            ((Apply) formula).arguments().forEach(it -> collectAtoms(it, atoms, seen));
        } else if (!(formula instanceof Literal)) {
            atoms.add(formula);
        }
    }

    private static boolean isConnective(Term formula) {
        return formula instanceof Apply apply
                && Stream.of(Operator.NOT, Operator.AND, Operator.OR, Operator.ITE)
                        .anyMatch(apply::is);
    }

    /** The term where a plain atom has this value, wherever no binder gives one of its variables another meaning. */
    private Term given(Term term, Term atom, boolean value) {
        return given(term, atom, value, new TermMemo<>());
    }

    private Term given(Term term, Term atom, boolean value, TermMemo<Term> done) {
        if (isWritten(term, atom) || (term.sort() == Sort.BOOL && isWritten(Terms.not(term), atom))) {
            return Literal.of(isWritten(term, atom) == value);
        }
        if (term instanceof Bind bind) {
            return Collections.disjoint(bind.variables(), atom.free())
                    ? Terms.rebind(bind.binder(), bind.variables(), given(bind.body(), atom, value, done))
                    : bind;
        }
        return term instanceof Apply apply
                ? done.of(
                        apply,
                        any -> Terms.rebuild(
                                apply.symbol(),
                                apply.arguments().stream()
                                        .map(it -> given(it, atom, value, done))
                                        .toList()))
                : term;
    }

    /** Whether the term is this plain atom, perhaps with its operands in another order. */
    private boolean isWritten(Term term, Term atom) {
        return term.free().equals(atom.free()) && areAlike(term, atom);
    }

    private boolean areOpposite(Term a, Term b) {
        if (a instanceof Bind one && b instanceof Bind other) {
            return one.binder() != other.binder() && haveBodies(one, other, Terms::not);
        }
        return !isConnective(Terms.not(a)) && areAlike(Terms.not(a), b);
    }

    /** Whether the same operation is applied to equivalent operands. */
    private boolean areAlike(Term a, Term b) {
        if (a.equals(b)) {
            return true;
        }
        if (a instanceof Bind one && b instanceof Bind other) {
            return one.binder() == other.binder() && haveBodies(one, other, UnaryOperator.identity());
        }
        if (!(a instanceof Apply one
                && b instanceof Apply other
                && one.is(other.symbol())
                && one.arity() == other.arity())) {
            return false;
        }
        if (!one.is(Operator.ADD) && !one.is(Operator.EQ)) {
            return IntStream.range(0, one.arity()).allMatch(i -> same(one.argument(i), other.argument(i)));
        }
        List<Term> unmatched = new ArrayList<>(other.arguments());
        for (Term operand : one.arguments()) {
            unmatched.stream().filter(it -> same(operand, it)).findFirst().ifPresent(unmatched::remove);
        }
        return unmatched.isEmpty();
    }

    private boolean haveBodies(Bind one, Bind other, UnaryOperator<Term> change) {
        List<Var> fresh = one.variables().stream().map(Var::renewed).toList();
        return fresh.stream()
                        .map(Var::sort)
                        .toList()
                        .equals(other.variables().stream().map(Var::sort).toList())
                && same(change.apply(Rewriting.instantiate(one, fresh)), Rewriting.instantiate(other, fresh));
    }
}
