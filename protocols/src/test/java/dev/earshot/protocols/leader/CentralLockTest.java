package dev.earshot.protocols.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.leader.BrokenCentralLock.Flaw;
import dev.earshot.protocols.leader.CentralLock.Stage;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CentralLockTest {
    private final Protocol<CentralLock> protocol = Protocol.of(CentralLock::new);

    @Test
    void all_enter_one_after_the_other() {
        Lockstep<CentralLock> run = Lockstep.start(
                protocol, Arrays.asList(null, null, null), Coordinators.rotating(3), (process, round) -> true);

        for (int round = 0; round < 10; round++) {
            run.step(HeardOfSets.complete(3));
        }

        assertThat(run.now().processes()).extracting(p -> p.decision()).containsExactly(0, 2, 4);
        assertThat(run.now().processes())
                .extracting(p -> p.stage)
                .containsExactly(Stage.DONE, Stage.DONE, Stage.INSIDE);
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
    @CsvSource({"TAKE_BACK_IN_SILENCE, 2", "TAKE_BACK_FROM_ANYBODY, 3", "GIVE_TO_ALL, 2"})
    void a_flaw_lets_two_in(Flaw flaw, int n) {
        Trace trace = Checks.refuted(Protocol.of(() -> new BrokenCentralLock(flaw)), n, 10, 10_000);

        assertThat(trace.schedule().n())
                .as("the smallest number of processes that shows it")
                .isEqualTo(n);
    }
}
