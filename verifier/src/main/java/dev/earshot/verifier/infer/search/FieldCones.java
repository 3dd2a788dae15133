package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The symbols that a lemma for a goal may have to speak of. A field that the phase overwrites before it reads it is in no
 * cone at the start of the phase.
 */
final class FieldCones {
    private final RoundSystem system;
    private final RoundLayout places;
    private final FieldDependencies dependencies;
    private final StateAccessPaths parts;

    FieldCones(RoundSystem system, StateAccessPaths parts) {
        this.parts = parts;
        this.system = system;
        this.places = system.places();
        this.dependencies = new FieldDependencies(system);
    }

    /** All that the start of a phase passes on to its rounds and to the claims. */
    Set<Function> live() {
        Set<Function> live = new HashSet<>(ComposedPhase.of(system).liveFields());
        system.functions().stream().filter(system::speaksOf).forEach(live::add);
        system.functions().forEach(field -> live.add(Tense.INITIAL.of(field)));
        live.addAll(List.of(Function.NUMBER, Function.POSITION, Function.IN_TURN, Vocabulary.COORDINATOR));
        return live;
    }

    /** What the goal depends on through the rounds of its form. */
    Set<Function> direct(ProofGraphNode goal) {
        Set<Function> conditions = new HashSet<>();
        goal.obligation.stream()
                .flatMap(this::conditions)
                .flatMap(claim -> claim.at().stream())
                .forEach(at -> conditions.addAll(Rewriting.functions(at.formula())));
        Set<Function> cone = new HashSet<>(Rewriting.functions(goal.single.goal()));
        cone.addAll(conditions);
        if (goal.obligation
                .filter(it -> it.kind() == ProofObligation.Kind.DEFINED)
                .isPresent()) {
            // the code of a claim is evaluated under further conditions
            goal.single.sequent().hypotheses().stream()
                    .filter(it -> system.terminations().stream().anyMatch(chain -> reaches(chain, it)))
                    .forEach(it -> cone.addAll(Rewriting.functions(it.formula())));
        }
        int round = goal.single.round();
        Set<Function> needed = dependencies.atStart(round, cone);
        for (int i = 0; i < goal.form.earlierRounds(); i++) {
            round = dependencies.previous(round);
            needed = dependencies.across(round, needed);
            needed.addAll(conditions);
        }
        return needed;
    }

    /** The {@link #direct} cone, with all that it depends on through earlier phases. */
    Set<Function> closed(ProofGraphNode goal) {
        Set<Function> cone = direct(goal);
        for (int known = 0; known < cone.size() && goal.form.round() >= places.opening(); ) {
            known = cone.size();
            Set<Function> needed = cone;
            int round = goal.form.round();
            for (int i = 0; i < places.perPhase(); i++) {
                round = dependencies.previous(round);
                needed = dependencies.across(round, needed);
            }
            cone.addAll(needed);
        }
        // a lemma can speak of a part only where it exists
        for (Function each : List.copyOf(cone)) {
            List<Term> arguments = each.parameters().stream()
                    .<Term>map(sort -> Var.fresh("a", sort))
                    .toList();
            cone.addAll(Rewriting.functions(parts.guard(Terms.apply(each, arguments))));
        }
        return cone;
    }

    private static boolean reaches(GoodRoundChain chain, Labelled hypothesis) {
        return chain.links().stream().anyMatch(link -> link.reached().name().equals(hypothesis.label()));
    }

    /** What a good round assumes. */
    private Stream<GuidedClaim> conditions(ProofObligation obligation) {
        return system.terminations().stream()
                .filter(chain -> chain.name().equals(obligation.claim()))
                .flatMap(chain -> Stream.concat(
                        chain.start().stream(),
                        chain.links().stream()
                                .flatMap(
                                        link -> Stream.concat(link.conditions().stream(), Stream.of(link.reached())))));
    }
}
