package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses which set a formula tests, from what its binders ask of a process besides its position.
 *
 * <p>For example, {@code 2 * |{q : ho(p, q) && ready(q) && position(q) < a}| > a} may test {@code {q : ho(p, q) && ready(q)}}.
 */
@NullMarked
final class SetGuesses {
    private static final Var ELEMENT = Var.fresh("e", Sort.PID);

    /** The variables that the formula binds. */
    private final Set<Var> inner = new HashSet<>();

    private final Set<Term> seen = new HashSet<>();
    private final Set<ProcessSet> collected = new HashSet<>();
    private final Map<Var, TermMemo<Boolean>> memberships = new HashMap<>();
    private final Set<ProcessSet> sets = new LinkedHashSet<>();
    private final Set<ProcessSet> atPositions = new LinkedHashSet<>();
    private final Set<Term> guards = new LinkedHashSet<>();

    private SetGuesses() {}

    /** @param formula in canonical form */
    SetGuesses(Term formula) {
        Rewriting.visit(formula, it -> {
            if (it instanceof Bind bind) {
                inner.addAll(bind.variables());
            }
        });
        Rewriting.visit(formula, this::collectAtPositions);
        search(formula);
    }

    /** The sets, those first that leave most to the system. */
    Set<ProcessSet> sets() {
        return sets;
    }

    /** The conditions in the formula that are the same for all processes, such as "p is the coordinator". */
    Set<Term> guards() {
        return guards;
    }

    /** The sets that a formula asks about the processes at some positions, as in {@code ho(p, in-turn(2))}. */
    static Set<ProcessSet> ofListed(Term formula) {
        SetGuesses guesses = new SetGuesses();
        Rewriting.visit(formula, guesses::collectAtPositions);
        return guesses.atPositions;
    }

    private void collectAtPositions(Term term) {
        if (!(term instanceof Apply join && (join.is(Operator.AND) || join.is(Operator.OR)))) {
            return;
        }
        for (Term process : Holes.atPositions(join)) {
            List<Term> asked = join.arguments().stream()
                    .filter(it -> !isConnective(it) && Holes.atPositions(it).equals(Set.of(process)))
                    .map(it -> withElement(it, process, new TermMemo<>()))
                    .filter(it -> isMembership(it, ELEMENT))
                    .toList();
            Stream<Term> always = join.arguments().stream()
                    .filter(it -> isGuard(it) && Holes.atPositions(it).isEmpty());
            if (!asked.isEmpty()) {
                Term condition = Terms.rebuild(join.symbol(), asked);
                atPositions.add(new ProcessSet(ELEMENT, condition));
                sets.add(new ProcessSet(ELEMENT, condition));
                sets.add(new ProcessSet(
                        ELEMENT,
                        Terms.rebuild(
                                join.symbol(),
                                Stream.concat(asked.stream(), always).toList())));
            }
        }
    }

    private static Term withElement(Term term, Term process, TermMemo<Term> done) {
        if (term.equals(process)) {
            return ELEMENT;
        }
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), withElement(bind.body(), process, done));
        }
        return term instanceof Apply apply
                ? done.of(
                        apply,
                        any -> Terms.rebuild(
                                apply.symbol(),
                                apply.arguments().stream()
                                        .map(it -> withElement(it, process, done))
                                        .toList()))
                : term;
    }

    private void search(Term term) {
        if (!seen.add(term)) {
            return;
        }
        if (term instanceof Bind bind) {
            search(bind.body());
            bind.variables().stream().filter(it -> it.sort() == Sort.PID).forEach(it -> collect(it, bind.body()));
        } else if (term instanceof Apply apply && apply.symbol() instanceof Operator) {
            apply.arguments().forEach(this::search);
            if (apply.is(Operator.ITE) && isGuard(apply.argument(0))) {
                guards.add(apply.argument(0));
            }
        }
    }

    private void collect(Var element, Term body) {
        if (!collected.add(new ProcessSet(element, body))) {
            return;
        }
        Operator join = joinOf(body);
        List<Term> asked = new ArrayList<>();
        for (Term operand : body.operands(join)) {
            if (isMembership(operand, element)) {
                asked.add(operand);
            } else if (isConnective(operand)) {
                Apply connective = (Apply) operand;
                (connective.is(Operator.ITE) ? connective.arguments() : List.of(operand))
                        .forEach(it -> collect(element, it));
            }
        }
        body.operands(join).stream().filter(this::isGuard).forEach(guards::add);
        Term condition = Terms.rebuild(join, asked);
        if (condition.free().contains(element)) {
            sets.add(new ProcessSet(element, condition));
        }
    }

    /** The operator whose operands a condition consists of. */
    static Operator joinOf(Term condition) {
        return condition instanceof Apply or && or.is(Operator.OR) ? Operator.OR : Operator.AND;
    }

    private static boolean isConnective(Term term) {
        return term instanceof Apply apply
                && (apply.is(Operator.AND) || apply.is(Operator.OR) || apply.is(Operator.ITE));
    }

    private boolean isMembership(Term formula, Var element) {
        if (isConnective(formula)) {
            return memberships
                    .computeIfAbsent(element, any -> new TermMemo<>())
                    .of(
                            formula,
                            any -> ((Apply) formula).arguments().stream().allMatch(it -> isMembership(it, element)));
        }
        // "its whole row is in the set" is no membership, but a part of the system
        boolean hasTest = formula instanceof Bind && Rewriting.contains(formula, SetGuesses::relatesPositions);
        return !hasTest
                && isOpen(formula)
                && formula.free().stream().allMatch(it -> it.equals(element) || !inner.contains(it));
    }

    private static boolean relatesPositions(Term term) {
        return term.sort() == Sort.BOOL
                && term.free().size() > 1
                && Rewriting.functions(term).contains(Function.POSITION)
                && QuorumSystem.isFixed(term);
    }

    private boolean isGuard(Term formula) {
        return isOpen(formula) && Collections.disjoint(formula.free(), inner);
    }

    /** Whether it cannot be a part of a system. */
    private boolean isOpen(Term formula) {
        if (!QuorumSystem.isFixed(formula)) {
            return true;
        }
        // "q is in the row of p" belongs to a system that binds p further out
        boolean relatesPositions = !Collections.disjoint(formula.free(), inner)
                && Rewriting.functions(formula).contains(Function.POSITION);
        return !relatesPositions && formula.free().stream().anyMatch(it -> !it.equals(ELEMENT) && !inner.contains(it));
    }
}
