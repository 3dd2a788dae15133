package dev.earshot.protocols.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MultiLastVotingTest {
    private static final Protocol<MultiLastVoting<Integer>> THREE = Protocol.of(() -> new MultiLastVoting<Integer>(3));
    private static final HeardOfSets ALL = HeardOfSets.complete(3);
    private static final HeardOfSets NONE = HeardOfSets.same(3, PidSet.empty());

    private final Lockstep<MultiLastVoting<Integer>> run = Lockstep.start(THREE, List.of(10, 20, 30));

    private void assertLearned(int instance, int value) {
        assertThat(run.now().processes())
                .extracting(p -> p.learned)
                .containsOnly(Optional.of(new MultiLastVoting.Decree<>(instance, value)));
    }

    @Test
    void while_all_goes_well_no_instance_needs_its_first_round() {
        for (int instance = 1; instance <= 3; instance++) {
            assertThat(run.now().processes()).noneMatch(p -> p.decided());
            List.of(NONE, ALL, ALL).forEach(run::step);
            assertLearned(instance, 10 * instance);
        }

        assertThat(run.now().processes()).allMatch(p -> p.decided(30));
    }

    @Test
    void a_coordinator_that_was_cut_off_finishes_the_open_instance_first() {
        List.of(ALL, ALL.with(Pid.of(1), PidSet.empty()), NONE).forEach(run::step);

        List.of(ALL, ALL, ALL).forEach(run::step);

        assertLearned(1, 10);
    }

    @Test
    void no_claim_breaks_in_random_runs() {
        Checks.noClaimBreaksInFewRuns(THREE, 4);
    }

    @Tag("heavy")
    @Test
    void no_claim_breaks_in_many_random_runs() {
        Checks.noClaimBreaks(THREE, 4);
    }

    @Test
    void the_invariants_carry_themselves_on_and_imply_the_rest() {
        Checks.invariantsAreInductiveInFewWalks(THREE, 3);
    }

    @Tag("heavy")
    @Test
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks() {
        Checks.invariantsAreInductive(THREE, 3);
    }
}
