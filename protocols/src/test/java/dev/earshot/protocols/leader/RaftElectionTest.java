package dev.earshot.protocols.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Listener;
import dev.earshot.protocols.leader.BrokenRaftElection.Flaw;
import dev.earshot.protocols.leader.RaftElection.Leader;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RaftElectionTest {
    private final Protocol<RaftElection> protocol = Protocol.of(RaftElection::new);

    @Test
    void a_candidate_with_the_votes_of_a_majority_leads() {
        Lockstep<RaftElection> run = Lockstep.start(protocol, List.of(false, true, false));

        for (int round = 0; round < 3; round++) {
            run.step(HeardOfSets.complete(3));
        }

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(new Leader(1, Pid.of(1))));
    }

    /** "Each server will vote for at most one candidate in a given term, on a first-come-first-served basis." */
    @Test
    void split_votes_elect_nobody_and_a_vote_is_kept_in_the_next_phase() {
        Lockstep<RaftElection> run = Lockstep.start(
                protocol, List.of(true, true, false, false), Coordinators.rotating(4), (process, round) -> false);
        PidSet first = PidSet.ofBits(0b0001);
        PidSet second = PidSet.ofBits(0b0010);

        run.step(HeardOfSets.of(first, second, first, second));
        run.step(HeardOfSets.complete(4));
        run.step(HeardOfSets.complete(4));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.same(4, first));

        assertThat(run.now().processes())
                .extracting(p -> p.vote)
                .containsExactly(Pid.of(0), Pid.of(1), Pid.of(0), Pid.of(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void no_claim_breaks_whatever_is_heard(int n) {
        Checks.noClaimBreaksInFewRuns(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void no_claim_breaks_whatever_is_heard_in_many_runs(int n) {
        Checks.noClaimBreaks(protocol, n);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n) {
        Checks.invariantsAreInductiveInFewWalks(protocol, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n) {
        Checks.invariantsAreInductive(protocol, n);
    }

    @ParameterizedTest
    @CsvSource({"VOTE_AGAIN, 3", "HALF_OF_THE_VOTES, 2", "STAND_IN_THE_SAME_TERM, 3"})
    void a_flaw_elects_two_leaders_in_one_term(Flaw flaw, int n) {
        Trace trace = Checks.refuted(Protocol.of(() -> new BrokenRaftElection(flaw)), n, 8, 20_000);

        assertThat(trace.schedule().n())
                .as("the smallest number of processes that shows it")
                .isEqualTo(n);
    }

    @Test
    void a_candidate_waits_for_a_majority_of_votes() {
        Listener<RaftElection> candidate = new Listener<>(protocol, 3, 0, 1, true);

        assertThat(candidate.hears(0, 1).hasEnough()).isFalse();
        assertThat(candidate.hears(2, 1).hasEnough()).isTrue();
    }
}
