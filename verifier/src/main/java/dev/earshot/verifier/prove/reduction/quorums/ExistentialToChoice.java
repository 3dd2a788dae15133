package dev.earshot.verifier.prove.reduction.quorums;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Replaces "some message is such" by "the message that {@code any} picks is such". The two are equivalent where a
 * hypothesis says that the first implies the second, and that hypothesis is kept. Each quantifier that goes takes a
 * witness with it, and the counts for that witness.
 */
public final class ExistentialToChoice {
    private final UnaryOperator<Term> canonical;
    private final List<Function> picks;
    private final Set<Term> hypotheses;

    /** The hypotheses that a replacement rests on. */
    private final Set<Term> used = new HashSet<>();

    private ExistentialToChoice(Sequent sequent, UnaryOperator<Term> canonical) {
        this.canonical = canonical;
        this.picks = sequent.functions().stream()
                .filter(it -> it.role() == Role.OPERATOR
                        && it.result() == Sort.PID
                        && it.parameters().equals(List.of(Sort.PID)))
                .toList();
        this.hypotheses = sequent.hypotheses().stream()
                .map(it -> canonical.apply(it.formula()))
                .collect(Collectors.toSet());
    }

    /**
     * An equivalent sequent.
     *
     * @param canonical gives one term for all that differ in their bound variables only
     */
    public static Sequent inserted(Sequent sequent, UnaryOperator<Term> canonical) {
        ExistentialToChoice picks = new ExistentialToChoice(sequent, canonical);
        UnaryOperator<Term> replaced = Rewriting.rewriter(picks::picked);
        List<Labelled> rest = sequent.hypotheses().stream()
                .map(it -> new Labelled(it.label(), replaced.apply(it.formula())))
                .collect(Collectors.toCollection(ArrayList::new));
        Term goal = replaced.apply(sequent.goal().formula());
        for (int i = 0; i < rest.size(); i++) {
            Labelled original = sequent.hypotheses().get(i);
            if (picks.used.contains(canonical.apply(original.formula()))) {
                rest.set(i, original);
            }
        }
        return new Sequent(sequent.name(), rest, new Labelled(sequent.goal().label(), goal));
    }

    private Term picked(Term part) {
        if (part instanceof Bind some
                && some.is(Binder.EXISTS)
                && some.variables().size() == 1
                && some.variable().sort() == Sort.PID
                && some.free().size() == 1) {
            Var receiver = some.free().iterator().next();
            for (Function pick : receiver.sort() == Sort.PID ? picks : List.<Function>of()) {
                Term instance = Rewriting.instantiate(some, List.of(Terms.apply(pick, receiver)));
                Term meaning = canonical.apply(Terms.forAll(receiver, Terms.implies(some, instance)));
                if (hypotheses.contains(meaning)) {
                    used.add(meaning);
                    return instance;
                }
            }
        }
        return part;
    }
}
