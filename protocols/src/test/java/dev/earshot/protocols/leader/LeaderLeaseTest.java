package dev.earshot.protocols.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.leader.BrokenLeaderLease.Flaw;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeaderLeaseTest {
    private final Protocol<LeaderLease> protocol = Protocol.of(LeaderLease::new);

    /** In the first phase all still wait; p2 asks in the third phase in vain, since p1 leads. */
    @Test
    void leaders_follow_each_other_when_the_lease_is_over() {
        Lockstep<LeaderLease> run = Lockstep.start(protocol, Arrays.asList(null, null, null));

        List<String> leaders = new ArrayList<>();
        for (int phase = 0; phase < 6; phase++) {
            leaders.add(run.now().processes().stream()
                    .filter(p -> p.leads())
                    .map(p -> p.id().toString())
                    .toList()
                    .toString());
            run.step(HeardOfSets.complete(3));
            run.step(HeardOfSets.complete(3));
        }

        assertThat(leaders).containsExactly("[]", "[]", "[p1]", "[p1]", "[p0]", "[p0]");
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
    @CsvSource({"PROMISE_ANYBODY, 2", "PROMISE_TOO_SHORT, 2", "HALF_OF_THE_PROMISES, 2"})
    void a_flaw_makes_leases_overlap(Flaw flaw, int n) {
        Trace trace = Checks.refuted(Protocol.of(() -> new BrokenLeaderLease(flaw)), n, 8, 10_000);

        assertThat(trace.schedule().n())
                .as("the smallest number of processes that shows it")
                .isEqualTo(n);
    }
}
