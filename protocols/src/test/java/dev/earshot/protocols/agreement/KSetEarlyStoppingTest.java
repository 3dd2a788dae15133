package dev.earshot.protocols.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KSetEarlyStoppingTest {
    private static Protocol<KSetEarlyStopping<Integer>> protocol(int f, int k) {
        return Protocol.of(() -> new KSetEarlyStopping<Integer>(f, k));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 2", "1, 1, 3", "2, 1, 2", "2, 2, 3"})
    void fewer_than_k_crashes_cost_no_round(int k, int crashes, int rounds) {
        var run = Lockstep.start(protocol(6, k), List.of(0, 1, 2, 3, 4, 5, 6));
        HeardOfSets heard = HeardOfSets.same(7, PidSet.all(7).minus(PidSet.all(crashes)));

        for (int round = 0; round < rounds; round++) {
            assertThat(run.now().processes()).noneMatch(p -> p.decided());
            run.step(heard);
        }

        assertThat(run.now().processes()).allMatch(p -> p.decided(crashes));
    }

    @Test
    void no_claim_breaks_while_at_most_f_crash() {
        Checks.noClaimBreaksInFewRuns(protocol(4, 2), 5);
    }

    @Tag("heavy")
    @Test
    void no_claim_breaks_while_at_most_f_crash_in_many_runs() {
        Checks.noClaimBreaks(protocol(4, 2), 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int k) {
        Checks.invariantsAreInductiveInFewWalks(protocol(2, k), 3);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int k) {
        Checks.invariantsAreInductive(protocol(2, k), 3);
    }

    /** It takes seven processes for three to crash and four to disagree. */
    @Test
    @Tag("heavy")
    void three_values_are_decided_and_never_four() {
        var stated = protocol(6, 3);
        var three = stated.withClaims(spec -> {
            spec.include(stated.spec(), name -> true);
            spec.reachable("three values", g -> decisions(g) == 3);
        });

        Sample sample =
                Sampler.of(three, 8).values(8).rounds(3).runs(10_000).seed(1).sample();

        assertThat(sample.failure().map(Trace::table)).isEmpty();
        assertThat(sample.unreached()).isEmpty();
    }

    private static int decisions(Global<KSetEarlyStopping<Integer>> g) {
        return g.distinct(p -> g.alive(p) && p.decided() ? Optional.of(p.decision()) : Optional.empty());
    }
}
