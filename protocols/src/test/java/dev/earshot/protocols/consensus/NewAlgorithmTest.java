package dev.earshot.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Listener;
import dev.earshot.protocols.consensus.BrokenNewAlgorithm.Flaw;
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

class NewAlgorithmTest {
    private final Protocol<NewAlgorithm<Integer>> protocol = Protocol.of(() -> new NewAlgorithm<Integer>());

    @Test
    void a_uniform_first_round_decides_its_smallest_value_in_the_same_phase() {
        Lockstep<NewAlgorithm<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));
        PidSet firstTwo = PidSet.ofBits(0b011);
        PidSet lastTwo = PidSet.ofBits(0b110);

        run.step(HeardOfSets.same(3, PidSet.ofBits(0b101)));
        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.candidate).isEqualTo(Optional.of(2)));
        run.step(HeardOfSets.of(firstTwo, lastTwo, firstTwo));
        run.step(HeardOfSets.of(lastTwo, firstTwo, lastTwo));

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(2));
    }

    @Test
    void a_value_that_one_process_decided_is_the_only_one_that_can_be_picked_later() {
        Lockstep<NewAlgorithm<Integer>> run = Lockstep.start(protocol, List.of(3, 3, 1));
        PidSet firstTwo = PidSet.ofBits(0b011);
        PidSet lastTwo = PidSet.ofBits(0b110);

        run.step(HeardOfSets.same(3, firstTwo));
        run.step(HeardOfSets.of(firstTwo, firstTwo, PidSet.empty()));
        run.step(HeardOfSets.of(firstTwo, PidSet.empty(), PidSet.empty()));
        assertThat(run.now().processes()).extracting(p -> p.decided()).containsExactly(true, false, false);
        for (int round = 0; round < 3; round++) {
            run.step(HeardOfSets.same(3, lastTwo));
        }

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(3));
    }

    @Test
    void a_vote_is_not_waited_for_once_a_majority_agrees() {
        Listener<NewAlgorithm<Integer>> process = new Listener<>(protocol, 4, 2, 1, 7);

        assertThat(process.hears(0, 7).hears(1, 7).hears(2, 8).hasEnough()).isFalse();
        assertThat(process.hears(3, 7).hasEnough()).isTrue();
        assertThat(protocol.spec().synchrony()).isEqualTo(Spec.Synchrony.SAFE_ALWAYS);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void no_claim_breaks_whatever_is_heard(int n) {
        Checks.noClaimBreaksInFewRuns(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void no_claim_breaks_whatever_is_heard_in_many_runs(int n) {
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
        int n = flaw == Flaw.HALF_THRICE ? 2 : 3;
        Protocol<BrokenNewAlgorithm<Integer>> broken = Protocol.of(() -> new BrokenNewAlgorithm<Integer>(flaw));

        Trace trace = Checks.refuted(broken, n, 15, 50_000);

        assertThat(Checks.claim(trace)).isIn("agreement", "irrevocability");
    }
}
