package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import java.util.List;
import org.junit.jupiter.api.Test;

class GoalsTest {
    private final Spec<RoundProcess<?, ?>> spec = new Spec<>(List.of());

    @Test
    void the_claims_of_consensus_are_goals_without_their_lemma() {
        Consensus.claim(spec, p -> 1);

        assertThat(Goals.of(spec)).containsExactly("validity", "agreement", "irrevocability");
        assertThat(ConsensusClaims.lemmas(spec)).containsExactly("values are inputs");
    }

    @Test
    void the_predicate_decides_and_not_the_name() {
        spec.invariant("values are inputs", Consensus.unanimity(p -> 1));
        spec.invariant("few", Consensus.atMost(2));
        spec.invariant("validity", g -> true);

        assertThat(Goals.of(spec)).containsExactly("values are inputs", "few");
        assertThat(ConsensusClaims.lemmas(spec)).isEmpty();
    }

    @Test
    void properties_and_steps_are_goals_and_lemmas_and_reachable_claims_are_not() {
        spec.property("property", g -> true);
        spec.step("step", (before, after) -> true);
        spec.lemma("lemma", (before, after) -> true);
        spec.reachable("reachable", Consensus.someDecided());

        assertThat(Goals.of(spec)).containsExactly("property", "step");
    }
}
