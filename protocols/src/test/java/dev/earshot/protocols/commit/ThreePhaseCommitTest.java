package dev.earshot.protocols.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.commit.BrokenThreePhaseCommit.Flaw;
import dev.earshot.protocols.commit.ThreePhaseCommit.Stage;
import dev.earshot.protocols.commit.TwoPhaseCommit.Outcome;
import dev.earshot.protocols.commit.TwoPhaseCommit.Vote;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreePhaseCommitTest {
    private static final List<Vote> ALL_YES = List.of(Vote.YES, Vote.YES, Vote.YES);

    private static Protocol<ThreePhaseCommit> protocol(int f) {
        return Protocol.of(() -> new ThreePhaseCommit(f));
    }

    @ParameterizedTest
    @CsvSource({"YES, COMMIT", "NO, ABORT"})
    void without_a_crash_all_commit_if_all_vote_yes_and_else_abort(Vote last, Outcome outcome) {
        Lockstep<ThreePhaseCommit> run = Lockstep.start(protocol(1), List.of(Vote.YES, Vote.YES, last));

        for (int round = 0; round < 3; round++) {
            run.step(HeardOfSets.complete(3));
        }

        assertThat(run.now().processes()).allMatch(p -> p.decided(outcome));
    }

    /** The first coordinator crashes while it prepares the others. */
    @ParameterizedTest
    @CsvSource({"true, COMMIT", "false, ABORT"})
    void the_next_coordinator_commits_if_one_that_is_left_is_prepared(boolean prepared, Outcome outcome) {
        Lockstep<ThreePhaseCommit> run = Lockstep.start(protocol(1), ALL_YES);
        PidSet alive = PidSet.ofBits(0b110);

        run.step(HeardOfSets.complete(3));
        run.step(HeardOfSets.of(PidSet.all(3), alive, prepared ? PidSet.all(3) : alive));
        assertThat(run.now().processes().get(2).stage).isEqualTo(prepared ? Stage.PREPARED : Stage.YES);
        run.step(HeardOfSets.same(3, alive));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        for (int round = 0; round < 3; round++) {
            run.step(HeardOfSets.same(3, alive));
        }

        assertThat(run.now().processes()).allMatch(p -> p.decided(outcome));
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "4, 2"})
    void no_claim_breaks_while_at_most_f_crash(int n, int f) {
        Checks.noClaimBreaksInFewRuns(protocol(f), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "4, 2"})
    void no_claim_breaks_while_at_most_f_crash_in_many_runs(int n, int f) {
        Checks.noClaimBreaks(protocol(f), n);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 2", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n, int f) {
        Checks.invariantsAreInductiveInFewWalks(protocol(f), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 2", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n, int f) {
        Checks.invariantsAreInductive(protocol(f), n);
    }

    @ParameterizedTest
    @CsvSource({"DECIDE_ALONE, 3", "COMMIT_AT_ONCE, 3", "IGNORE_THE_PREPARED, 3"})
    void a_flaw_breaks_agreement(Flaw flaw, int n) {
        Trace trace = Checks.refuted(Protocol.of(() -> new BrokenThreePhaseCommit(flaw)), n, 6, 50_000);

        assertThat(Checks.claim(trace)).isEqualTo("agreement of those that have not crashed");
    }
}
