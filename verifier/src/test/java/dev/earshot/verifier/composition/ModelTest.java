package dev.earshot.verifier.composition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.Origin;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Sequencing;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The verifier's model keeps its data in fields, and the released records are views of it. */
class ModelTest {
    private static final RoundSystem SYSTEM =
            Reader.create().read(Protocol.of(Toys.Agreed::new)).orElseThrow().model();

    private static RoundSystem copied(Sequencing sequencing) {
        RoundSystem it = SYSTEM;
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
                sequencing);
    }

    private static List<String> obligations(RoundSystem system) {
        return Obligations.of(system).stream().map(ProofObligation::name).toList();
    }

    @Test
    void a_copy_keeps_every_obligation_and_another_order_of_rounds_is_another_system() {
        RoundSystem withoutOpening = copied(Sequencing.of(0, SYSTEM.rounds().size(), List.of()));

        assertThat(obligations(copied(SYSTEM.sequencing()))).isEqualTo(obligations(SYSTEM));
        assertThat(obligations(withoutOpening)).isNotEqualTo(obligations(SYSTEM));
        assertThat(withoutOpening).isNotEqualTo(SYSTEM);
    }

    @Test
    void a_round_trip_through_the_released_records_loses_nothing() {
        assertThat(SYSTEM.sequencing().handovers()).isNotEmpty();
        assertThat(SYSTEM.claims()).anyMatch(GuidedClaim::isLemma);
        assertThat(SYSTEM.view().model()).isEqualTo(SYSTEM);
        assertThat(SYSTEM.view().unguided().model()).isEqualTo(SYSTEM.unguided());
        assertThat(Obligations.of(SYSTEM))
                .anyMatch(it -> it.origin() != Origin.STATEMENT)
                .allMatch(it -> it.view().model().equals(it));
    }
}
