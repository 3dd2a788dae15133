package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.ConjectureGenerator;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.infer.search.ConjectureGeneratorTest.Motions;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProofEscalationTest {
    @Tag("medium")
    @Test
    void a_lemma_that_no_proof_has_used_is_dropped() {
        Protocol<Motions> protocol = Protocol.of(Motions::new, spec -> {
            spec.property("agreement", Consensus.agreement());
            spec.property("small wishes", g -> g.forAll(p -> p.wish < 7));
        });
        RoundSystem system = Reader.create().read(protocol).orElseThrow();
        Prover prover = new Prover(Settings.USUAL);
        InferenceBudget budget = new InferenceBudget(InvariantSearch.EFFORT, () -> false);
        InductionGoals goals = new InductionGoals(system.unguided(), InvariantSearch.Pass.BY_PHASES);
        GoalProver forAll = new GoalProver(goals, prover, new Session(system, prover).memory(), 1, budget);
        StateAccessPaths parts = new StateAccessPaths(protocol, system);
        ClauseGrammar grammar = new ClauseGrammar(system, parts);
        ReachableStateSamples examples = new ReachableStateSamples(system, grammar, grammar.all(), budget);
        LemmaPool pool = new LemmaPool(grammar, new ConjectureGenerator(system, parts, grammar), examples, budget);
        List<CandidateLemma.AtPoint> properties = goals.system.claims().stream()
                .filter(ProofGraph::isProperty)
                .map(it -> new CandidateLemma(it, goals.rounds()).at(0))
                .toList();
        ProofGraphNode agreement = goals.wanted.stream()
                .filter(it -> it.obligation().name().equals("at the start of Recall: agreement"))
                .findFirst()
                .orElseThrow()
                .ways()
                .get(0);
        agreement.support = properties;
        assertThat(properties).hasSize(2);
        assertThat(forAll.proves(agreement, properties, GoalProver.Attempt.GLANCE))
                .isTrue();

        try (InductionChecker induction =
                new InductionChecker(goals, prover, List.of(3), List.of(), 1, grammar.landmarks.carried, budget)) {
            LemmasOfAllRounds allRounds = new LemmasOfAllRounds(goals, induction, examples);
            new ProofEscalation(induction, forAll, pool, allRounds, false, (done, total, task) -> {})
                    .dropUnused(agreement, Set.of(), lemma -> List.of());
        }

        assertThat(agreement.support).containsExactly(properties.get(0));
    }
}
