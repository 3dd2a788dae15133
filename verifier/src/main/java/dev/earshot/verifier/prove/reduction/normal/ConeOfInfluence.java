package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The cone of influence of a goal. Dropping a hypothesis can lose a proof, and cannot make one. */
final class ConeOfInfluence {
    private ConeOfInfluence() {}

    /**
     * A hypothesis that is kept once one of its subjects is reached, or at once if it has none.
     */
    private record Premise(Labelled hypothesis, Set<Function> functions, List<Function> subjects) {}

    /** The sequent without what it says of fields and mailbox operations on which the goal does not depend. */
    static Sequent of(Sequent sequent) {
        List<Premise> all = new ArrayList<>();
        for (Labelled hypothesis : sequent.hypotheses()) {
            for (Term part : parts(hypothesis.formula())) {
                Set<Function> functions = Rewriting.functions(part);
                all.add(new Premise(new Labelled(hypothesis.label(), part), functions, subjects(functions)));
            }
        }
        Set<Function> reached = new HashSet<>(Rewriting.functions(sequent.goal().formula()));
        Predicate<Premise> isKept = it -> it.subjects().isEmpty() || !Collections.disjoint(it.subjects(), reached);
        for (int before = -1; before < reached.size(); ) {
            before = reached.size();
            all.stream().filter(isKept).forEach(it -> reached.addAll(it.functions()));
        }
        return new Sequent(
                sequent.name(),
                all.stream().filter(isKept).map(Premise::hypothesis).toList(),
                sequent.goal());
    }

    /** Formulas whose conjunction is equivalent: a quantifier keeps only the conjuncts that need it. */
    static List<Term> parts(Term formula) {
        List<Term> parts = new ArrayList<>();
        for (Term conjunct : CountNormaliser.conjuncts(formula)) {
            if (!(conjunct instanceof Bind bind)) {
                parts.add(conjunct);
            } else if (bind.is(Binder.FOR_ALL)) {
                List<Term> inner =
                        bind.body() instanceof Bind ? parts(bind.body()) : CountNormaliser.conjuncts(bind.body());
                inner.forEach(part -> parts.add(Terms.forAll(bind.variables(), part)));
            } else {
                List<Term> bound = new ArrayList<>();
                CountNormaliser.conjuncts(bind.body())
                        .forEach(part ->
                                (Collections.disjoint(part.free(), bind.variables()) ? parts : bound).add(part));
                parts.add(Terms.exists(bind.variables(), Terms.and(bound)));
            }
        }
        return parts;
    }

    private static List<Function> subjects(Set<Function> functions) {
        for (Role role : List.of(Role.STATE_PRIMED, Role.OPERATOR, Role.HEARD, Role.INITIAL, Role.STATE)) {
            List<Function> subjects =
                    functions.stream().filter(it -> it.role() == role).toList();
            if (!subjects.isEmpty()) {
                // an assumption on the network may constrain n, or any field that it mentions
                return role == Role.HEARD ? List.of() : subjects;
            }
        }
        return List.of();
    }
}
