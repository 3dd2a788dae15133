package dev.earshot.verifier.pipeline.composition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.SequentialCompositionFacts;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The verifier's model keeps its data in fields. */
class ModelTest {
    private final RoundSystem sequence =
            Reader.create().read(Protocol.of(() -> new Toys.Bits(1, 1))).orElseThrow();

    private RoundSystem copied(SequentialCompositionFacts sequencing) {
        RoundSystem it = sequence;
        return new RoundSystem(
                it.name(),
                it.variables(),
                it.parameters(),
                it.constraints(),
                it.initial(),
                new ArrayList<>(it.rounds()),
                it.presence(),
                it.assumptions(),
                it.enforced(),
                new ArrayList<>(it.claims()),
                it.terminations(),
                sequencing,
                it.counters());
    }

    private List<String> obligations(RoundSystem system) {
        return Obligations.of(system).stream().map(ProofObligation::name).toList();
    }

    @Test
    void a_copy_keeps_every_obligation_and_another_order_of_rounds_is_another_system() {
        RoundSystem withoutOpening =
                copied(SequentialCompositionFacts.of(0, sequence.rounds().size(), List.of()));

        assertThat(obligations(copied(sequence.sequencing()))).isEqualTo(obligations(sequence));
        assertThat(obligations(withoutOpening)).isNotEqualTo(obligations(sequence));
        assertThat(withoutOpening).isNotEqualTo(sequence);
    }
}
