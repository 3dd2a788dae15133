package dev.earshot.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Listener;
import dev.earshot.protocols.consensus.BrokenPaxos.Flaw;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PaxosTest {
    private final Protocol<Paxos<Integer>> protocol = Protocol.of(() -> new Paxos<Integer>());

    @Test
    void a_coordinator_that_is_heard_decides_its_value_after_two_message_delays() {
        Lockstep<Paxos<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));

        run.step(HeardOfSets.silent(3));
        run.step(HeardOfSets.complete(3));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.complete(3));

        assertThat(run.now().processes()).allMatch(p -> p.decided(3));
    }

    /** P2c of the paper: the value of the highest-numbered proposal that a majority reports, or any if it reports none. */
    @Test
    void a_later_coordinator_proposes_what_was_accepted_and_its_own_value_only_if_nothing_was() {
        PidSet lastTwo = PidSet.ofBits(0b110);
        for (boolean accepted : new boolean[] {true, false}) {
            Lockstep<Paxos<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));

            run.step(HeardOfSets.silent(3));
            run.step(HeardOfSets.silent(3).with(Pid.of(2), PidSet.of(Pid.of(accepted ? 0 : 1))));
            run.step(HeardOfSets.silent(3));
            for (int round = 0; round < 3; round++) {
                run.step(HeardOfSets.same(3, lastTwo));
            }

            assertThat(run.now().processes()).allMatch(p -> p.decided(accepted ? 3 : 1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void no_claim_breaks_whatever_is_heard(int n) {
        Checks.noClaimBreaksInFewRuns(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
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
    @CsvSource({
        "COLLECT_NOTHING, 2",
        "KEEP_THE_PROPOSAL, 2",
        "PROPOSE_THE_OWN_VALUE, 2",
        "IGNORE_TIMESTAMPS, 3",
        "COLLECT_FROM_ANY, 3",
        "DECIDE_ON_ANY_ACCEPTANCE, 3"
    })
    void a_flaw_breaks_agreement_or_irrevocability(Flaw flaw, int n) {
        Trace trace = Checks.refuted(Protocol.of(() -> new BrokenPaxos<Integer>(flaw)), n, 12, 50_000);

        assertThat(Checks.claim(trace)).isIn("agreement", "irrevocability");
        assertThat(trace.schedule().n())
                .as("the smallest number of processes that shows it")
                .isEqualTo(n);
    }

    @Test
    void a_coordinator_waits_for_a_majority_but_in_the_first_phase() {
        Paxos.Accepted<Integer> nothing = new Paxos.Accepted<>(Optional.empty(), 0);

        assertThat(new Listener<>(protocol, 3, 0, 0, 7).hasEnough()).isTrue();
        assertThat(new Listener<>(protocol, 3, 0, 3, 7).hasEnough()).isTrue();
        Listener<Paxos<Integer>> second = new Listener<>(protocol, 3, 1, 3, 7);
        assertThat(second.hears(0, nothing).hasEnough()).isFalse();
        assertThat(second.hears(2, nothing).hasEnough()).isTrue();
    }
}
