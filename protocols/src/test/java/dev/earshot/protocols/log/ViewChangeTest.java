package dev.earshot.protocols.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.log.BrokenViewChange.Flaw;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ViewChangeTest {
    private static final PidSet FIRST_TWO = PidSet.ofBits(0b011);
    private static final PidSet LAST_TWO = PidSet.ofBits(0b110);

    private final Protocol<ViewChange<Integer>> protocol = Protocol.of(() -> new ViewChange<Integer>());

    @Test
    void in_a_good_view_all_commit_the_operation_of_the_primary() {
        Lockstep<ViewChange<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));

        for (int round = 0; round < 5; round++) {
            run.step(HeardOfSets.complete(3));
        }

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(3));
    }

    @Test
    void the_next_primary_takes_over_what_was_committed_though_nobody_was_told() {
        Lockstep<ViewChange<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));

        for (int round = 0; round < 4; round++) {
            run.step(HeardOfSets.same(3, FIRST_TWO));
        }
        run.step(HeardOfSets.silent(3));
        assertThat(run.now().processes()).extracting(p -> p.decided()).containsExactly(true, false, false);
        for (int round = 0; round < 5; round++) {
            run.step(HeardOfSets.same(3, LAST_TWO));
        }

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(3));
    }

    @Test
    void an_operation_that_only_the_primary_had_can_be_lost() {
        Lockstep<ViewChange<Integer>> run = Lockstep.start(protocol, List.of(3, 1, 2));

        run.step(HeardOfSets.same(3, FIRST_TWO));
        for (int round = 0; round < 4; round++) {
            run.step(HeardOfSets.silent(3));
        }
        assertThat(run.now().processes())
                .extracting(p -> p.operation.isPresent())
                .containsExactly(true, false, false);
        for (int round = 0; round < 5; round++) {
            run.step(HeardOfSets.same(3, LAST_TWO));
        }

        assertThat(run.now().processes())
                .allSatisfy(p -> assertThat(p.decision()).isEqualTo(1));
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

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(names = "LONGEST_LOG", mode = EnumSource.Mode.EXCLUDE)
    void a_flaw_breaks_agreement_or_irrevocability(Flaw flaw) {
        Trace trace = Checks.refuted(Protocol.of(() -> new BrokenViewChange<Integer>(flaw)), 3, 16, 50_000);

        assertThat(Checks.claim(trace)).isIn("agreement", "irrevocability");
        assertThat(trace.schedule().n())
                .as("the smallest number of processes that shows it")
                .isEqualTo(3);
    }

    /** p0 has an operation of view 1 alone, p1 and p2 commit another one in view 2, and p2 hears of p0 in view 3. */
    @Test
    void a_primary_that_takes_the_longest_log_and_not_the_latest_forgets_what_is_committed() {
        Lockstep<BrokenViewChange<Integer>> run =
                Lockstep.start(Protocol.of(() -> new BrokenViewChange<Integer>(Flaw.LONGEST_LOG)), List.of(3, 1, 2));

        run.step(HeardOfSets.same(3, FIRST_TWO));
        for (int round = 1; round < 12; round++) {
            PidSet heard = round < 4 ? PidSet.empty() : round < 8 ? LAST_TWO : PidSet.ofBits(0b101);
            run.step(HeardOfSets.of(round < 8 ? PidSet.empty() : heard, heard, heard));
        }

        assertThat(run.now().processes()).extracting(p -> p.decided(1)).containsExactly(false, true, false);
        assertThat(run.now().processes()).extracting(p -> p.decided(3)).containsExactly(false, false, true);
    }
}
