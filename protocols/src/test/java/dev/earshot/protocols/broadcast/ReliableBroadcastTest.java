package dev.earshot.protocols.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.Listener;
import dev.earshot.protocols.broadcast.BrokenBroadcast.Flaw;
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

class ReliableBroadcastTest {
    private static final PidSet NOBODY = PidSet.empty();

    private final Protocol<EagerReliableBroadcast<Integer>> eager =
            Protocol.of(() -> new EagerReliableBroadcast<Integer>());
    private final Protocol<UniformReliableBroadcast<Integer>> uniform =
            Protocol.of(() -> new UniformReliableBroadcast<Integer>());

    @Test
    void who_hears_the_message_of_a_sender_that_crashes_passes_it_on() {
        Lockstep<EagerReliableBroadcast<Integer>> run = Lockstep.start(eager, List.of(7, 8, 9));

        run.step(HeardOfSets.of(NOBODY, PidSet.ofBits(0b001), NOBODY));
        assertThat(run.now().processes()).extracting(p -> p.decided()).containsExactly(true, false, false);
        run.step(HeardOfSets.same(3, PidSet.ofBits(0b010)));
        run.step(HeardOfSets.silent(3));

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(7));
    }

    @Test
    void a_uniform_broadcast_is_delivered_only_when_a_majority_tells_it() {
        Lockstep<UniformReliableBroadcast<Integer>> run = Lockstep.start(uniform, List.of(7, 8, 9));

        run.step(HeardOfSets.of(PidSet.ofBits(0b001), PidSet.ofBits(0b001), NOBODY));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.same(3, PidSet.ofBits(0b011)));

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(7));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void no_claim_breaks_whatever_is_heard(int n) {
        Checks.noClaimBreaksInFewRuns(eager, n);
        Checks.noClaimBreaksInFewRuns(uniform, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void no_claim_breaks_whatever_is_heard_in_many_runs(int n) {
        Checks.noClaimBreaks(eager, n);
        Checks.noClaimBreaks(uniform, n);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n) {
        Checks.invariantsAreInductiveInFewWalks(eager, n);
        Checks.invariantsAreInductiveInFewWalks(uniform, n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n) {
        Checks.invariantsAreInductive(eager, n);
        Checks.invariantsAreInductive(uniform, n);
    }

    @ParameterizedTest
    @CsvSource({
        "DELIVER_AT_ONCE, 3, all hold what one that all heard of delivers",
        "LEAVE_IT_TO_THE_SENDER, 3, all hold what one that all heard of delivers",
        "ALL_SEND, 2, agreement",
        "DELIVER_ON_ANY, 2, a majority holds it",
        "DELIVER_ON_HALF, 2, a majority holds it"
    })
    void a_flaw_breaks_a_claim(Flaw flaw, int n, String claim) {
        Protocol<BrokenBroadcast<Integer>> broken =
                Protocol.of(() -> new BrokenBroadcast<Integer>(flaw), new BrokenBroadcast.Only<>(claim));

        Trace trace = Checks.refuted(broken, n, 3, 10_000);

        assertThat(trace.schedule().n())
                .as("the smallest number of processes that shows it")
                .isEqualTo(n);
    }

    @Test
    void who_holds_the_message_waits_for_nobody_unless_it_needs_a_majority() {
        assertThat(new Listener<>(eager, 3, 1, 0, 7).hasEnough()).isFalse();
        assertThat(new Listener<>(eager, 3, 0, 0, 7).hasEnough()).isTrue();
        assertThat(new Listener<>(uniform, 3, 0, 0, 7).hears(0, 7).hasEnough()).isFalse();
        assertThat(new Listener<>(uniform, 3, 0, 0, 7).hears(0, 7).hears(1, 7).hasEnough())
                .isTrue();
    }
}
