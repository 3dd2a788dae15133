package dev.earshot.protocols.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.gossip.BrokenGossipRegister.Flaw;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GossipRegisterTest {
    private final Protocol<GossipRegister<Integer>> protocol = Protocol.of(() -> new GossipRegister<Integer>());

    @Test
    void a_value_is_read_once_a_majority_holds_it_or_a_later_one() {
        Lockstep<GossipRegister<Integer>> run = Lockstep.start(protocol, List.of(1, 2, 3));

        run.step(HeardOfSets.same(3, PidSet.ofBits(0b011)));
        assertThat(run.now().processes()).extracting(p -> p.x).containsExactly(2, 2, 3);
        assertThat(run.now().processes()).extracting(p -> p.decided(1)).containsExactly(true, false, false);
        run.step(HeardOfSets.complete(3));

        assertThat(run.now().processes()).extracting(p -> p.x).containsOnly(3);
        assertThat(run.now().processes()).extracting(p -> p.decided(2)).containsExactly(false, true, false);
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
    @CsvSource({"READ_AT_ONCE, 2", "READ_FROM_HALF, 2", "KEEP_ANY, 3"})
    void a_flaw_lets_a_value_that_was_read_be_forgotten(Flaw flaw, int n) {
        Trace trace = Checks.refuted(Protocol.of(() -> new BrokenGossipRegister<Integer>(flaw)), n, 4, 10_000);

        assertThat(trace.schedule().n())
                .as("the smallest number of processes that shows it")
                .isEqualTo(n);
    }
}
