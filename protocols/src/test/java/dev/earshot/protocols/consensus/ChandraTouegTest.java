package dev.earshot.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Listener;
import dev.earshot.protocols.consensus.BrokenChandraToueg.Flaw;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChandraTouegTest {
    private final Protocol<ChandraToueg<Integer>> protocol = Protocol.of(() -> new ChandraToueg<Integer>());

    @Test
    void a_phase_in_which_all_are_heard_decides_in_its_third_round() {
        Lockstep<ChandraToueg<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));

        run.step(HeardOfSets.complete(3));
        run.step(HeardOfSets.complete(3));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.complete(3));

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(3));
    }

    @Test
    void a_value_that_one_process_decided_is_the_only_one_that_can_be_proposed_later() {
        Lockstep<ChandraToueg<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));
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
    void a_majority_is_waited_for_in_the_first_round_only() {
        Spec.Enforced<ChandraToueg<Integer>> enforced =
                protocol.spec().enforced().orElseThrow();
        Lockstep<ChandraToueg<Integer>> run = Lockstep.start(protocol, List.of(0, 0, 0, 0));

        assertThat(run.now().processes()).noneMatch(p -> enforced.claim().holds(p, 2));
        assertThat(run.now().processes()).allMatch(p -> enforced.claim().holds(p, 3));
        run.step(HeardOfSets.complete(4));
        assertThat(run.now().processes()).allMatch(p -> enforced.claim().holds(p, 0));
        assertThat(protocol.spec().synchrony()).isEqualTo(Spec.Synchrony.WAITING);
    }

    @Test
    void all_wait_for_a_majority_in_the_last_round() {
        Listener<ChandraToueg<Integer>> process = new Listener<>(protocol, 4, 2, 2, 7);

        assertThat(process.hears(0, 7).hears(1, 7).hasEnough()).isFalse();
        assertThat(process.hears(2, 7).hasEnough()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void no_claim_breaks_as_long_as_the_coordinator_waits(int n) {
        Checks.noClaimBreaksInFewRuns(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void no_claim_breaks_as_long_as_the_coordinator_waits_in_many_runs(int n) {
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

    @ParameterizedTest
    @EnumSource(Flaw.class)
    void a_flaw_breaks_agreement_or_irrevocability_among_three(Flaw flaw) {
        Protocol<BrokenChandraToueg<Integer>> broken = Protocol.of(() -> new BrokenChandraToueg<Integer>(flaw));

        Trace trace = Checks.refuted(broken, 3, 15, 50_000);

        assertThat(Checks.claim(trace)).isIn("agreement", "irrevocability");
    }
}
