package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the symbols of a formula backwards through the rounds, to the fields that their values come from. */
public final class FieldDependencies {
    private final RoundSystem system;

    /** The dependencies in the rounds of this system. */
    public FieldDependencies(RoundSystem system) {
        this.system = system;
    }

    /** The names of the fields on which the goal does not depend, in its own round or in the rounds that it is composed with. */
    public Set<String> unrelated(ProofObligation obligation, Optional<ComposedObligation> composed) {
        int round = obligation.round();
        Set<Function> cone = new HashSet<>(
                Rewriting.functions(obligation.alternatives().get(0).goal().formula()));
        Set<Function> needed = atStart(round, cone);
        cone.addAll(needed);
        for (int left = composed.map(ComposedObligation::step).orElse(0); left > 0; left--) {
            round = previous(round);
            needed = across(round, needed);
            cone.addAll(needed);
        }
        return system.variables().stream()
                .filter(variable -> variable.functions().stream()
                        .flatMap(it -> Stream.of(it, Tense.AFTER.of(it), Tense.INITIAL.of(it)))
                        .noneMatch(cone::contains))
                .map(variable -> variable.name())
                .collect(Collectors.toSet());
    }

    int previous(int round) {
        return round == system.places().opening() ? system.rounds().size() - 1 : round - 1;
    }

    /** What is needed before a round, if these are needed after it. */
    Set<Function> across(int round, Set<Function> after) {
        Set<Function> primed = new HashSet<>(after);
        system.functions().stream().filter(primed::remove).forEach(field -> primed.add(Tense.AFTER.of(field)));
        return atStart(round, primed);
    }

    /** The symbols of a round's start on which these symbols of the round depend. */
    Set<Function> atStart(int place, Set<Function> symbols) {
        RoundRelation round = system.rounds().get(place);
        Set<Function> cone = new HashSet<>(symbols);
        Consumer<Term> add = term -> cone.addAll(Rewriting.functions(term));
        round.updates().stream()
                .filter(it -> symbols.contains(Tense.AFTER.of(it.function())))
                .forEach(it -> add.accept(it.value()));
        system.assumptions().forEach(it -> it.at(place).ifPresent(at -> add.accept(at.formula())));
        for (int known = 0; known < cone.size(); ) {
            known = cone.size();
            round.operators().stream()
                    .filter(it -> cone.contains(it.function()))
                    .flatMap(it -> Stream.of(it.member(), it.key(), it.rank()))
                    .forEach(add);
        }
        if (round.arrival().isPresent()) {
            add.accept(round.sends());
            round.message().map(term -> {
                add.accept(term);
                return term;
            });
        }
        system.functions().forEach(field -> cone.remove(Tense.AFTER.of(field)));
        round.operators().forEach(operator -> cone.remove(operator.function()));
        return cone;
    }
}
