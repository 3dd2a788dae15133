package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Assumptions and claims that speak of some rounds of a phase. */
class SingleRoundsTest {
    private final Protocol<Echo> counting = Protocol.of(Echo::new, (Spec<Echo> spec) -> {
        spec.assume(PerRound.complete()).in(Echo.Count.class);
        spec.step("all are counted", (before, after) -> after.forAll(p -> p.heard == p.n()))
                .in(Echo.Count.class);
        spec.step("false: all are kept", (before, after) -> after.forAll(p -> p.heard == p.n()))
                .in(Echo.Keep.class);
        spec.invariant("forgotten", (init, now) -> now.forAll(p -> p.told.equals(init.at(p).told)))
                .after(Echo.Count.class);
    });

    @Tag("medium")
    @Test
    void nothing_is_assumed_or_claimed_of_the_other_rounds() {
        Verdicts.areAsNamed(counting, 2);
        assertThat(Sampler.of(counting, 3)
                        .sample()
                        .failure()
                        .orElseThrow()
                        .violation()
                        .orElseThrow()
                        .claim())
                .isEqualTo("false: all are kept");
        assertThat(counting.spec().assumptions().get(0).name()).isEqualTo("complete in Count");
    }

    @Test
    void a_class_that_is_no_round_is_refused() {
        assertThatThrownBy(() -> Protocol.of(
                        Echo::new,
                        (Spec<Echo> spec) -> spec.assume(PerRound.complete()).in(String.class)))
                .hasMessage("\"complete\" is assumed in java.lang.String, which is not a round of this algorithm;"
                        + " its rounds are [Count, Keep]");
    }
}
