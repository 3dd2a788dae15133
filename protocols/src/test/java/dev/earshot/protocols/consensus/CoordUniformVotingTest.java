package dev.earshot.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Listener;
import dev.earshot.protocols.consensus.BrokenCoordUniformVoting.Flaw;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CoordUniformVotingTest {
    private final Protocol<CoordUniformVoting<Integer>> protocol = Protocol.of(() -> new CoordUniformVoting<Integer>());

    @Test
    void a_phase_whose_coordinator_is_heard_by_all_decides_without_a_uniform_round() {
        Lockstep<CoordUniformVoting<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));
        PidSet firstTwo = PidSet.ofBits(0b011);
        PidSet lastTwo = PidSet.ofBits(0b110);

        run.step(HeardOfSets.of(firstTwo, PidSet.all(3), firstTwo));
        assertThat(run.now().processes()).allSatisfy(p -> assertThat(p.x).isEqualTo(3));
        run.step(HeardOfSets.of(firstTwo, lastTwo, PidSet.all(3)));
        assertThat(run.now().processes()).allSatisfy(p -> assertThat(p.vote).isEqualTo(Optional.of(3)));
        run.step(HeardOfSets.of(lastTwo, firstTwo, PidSet.all(3)));

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(3));
    }

    @Test
    void who_hears_one_vote_among_others_adopts_it_and_does_not_decide() {
        Lockstep<CoordUniformVoting<Integer>> run = Lockstep.start(protocol, List.of(1, 1, 0));
        PidSet firstTwo = PidSet.ofBits(0b011);
        PidSet lastTwo = PidSet.ofBits(0b110);

        run.step(HeardOfSets.same(3, lastTwo));
        run.step(HeardOfSets.of(firstTwo, PidSet.all(3), PidSet.all(3)));
        assertThat(run.now().processes()).extracting(p -> p.vote.isPresent()).containsExactly(true, false, false);
        run.step(HeardOfSets.complete(3));

        assertThat(run.now().processes()).allSatisfy(p -> {
            assertThat(p.x).isEqualTo(1);
            assertThat(p.decided()).isFalse();
            assertThat(p.vote).isEmpty();
        });
    }

    @Test
    void all_wait_for_a_majority_and_no_longer() {
        Listener<CoordUniformVoting<Integer>> process = new Listener<>(protocol, 4, 2, 1, 7);

        assertThat(process.hears(0, 7).hears(1, 7).hasEnough()).isFalse();
        assertThat(process.hears(2, 7).hasEnough()).isTrue();
        assertThat(protocol.spec().synchrony()).isEqualTo(Spec.Synchrony.WAITING);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void no_claim_breaks_without_a_split(int n) {
        Checks.noClaimBreaksInFewRuns(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void no_claim_breaks_without_a_split_in_many_runs(int n) {
        Checks.noClaimBreaks(protocol, n);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n) {
        Checks.invariantsAreInductiveInFewWalks(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n) {
        Checks.invariantsAreInductive(protocol, n);
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(Flaw.class)
    void a_flaw_breaks_agreement_or_irrevocability(Flaw flaw) {
        Protocol<BrokenCoordUniformVoting<Integer>> broken =
                Protocol.of(() -> new BrokenCoordUniformVoting<Integer>(flaw));

        Trace trace = Checks.refuted(broken, 3, 9, 10_000);

        assertThat(Checks.claim(trace)).isIn("agreement", "irrevocability");
    }
}
