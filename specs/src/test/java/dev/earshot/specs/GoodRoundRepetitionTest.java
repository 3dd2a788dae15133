package dev.earshot.specs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code times} makes of the good rounds of an algorithm with three rounds in a phase. */
class GoodRoundRepetitionTest {
    private final Spec<RoundProcess<?, ?>> spec = new Spec<>(List.of(Object.class, String.class, Integer.class));

    private GoodPhases<RoundProcess<?, ?>> twoRounds() {
        return spec.termination("ends")
                .when(PerRound.majority())
                .then("some", Consensus.someDecided())
                .when(PerRound.complete())
                .then("all", Consensus.allDecided());
    }

    private static List<String> rounds(GoodPhases<?> phases) {
        return phases.links().stream()
                .map(link -> link.conditions().stream().map(it -> it.name()).toList() + " " + link.reached())
                .toList();
    }

    @Test
    void each_time_begins_with_a_phase_and_only_the_last_has_claims() {
        assertThat(rounds(twoRounds().times(2)))
                .containsExactly(
                        "[majority] round 1 is over",
                        "[complete] round 2 is over",
                        "[] round 3 is over",
                        "[majority] some",
                        "[complete] all");
    }

    @Test
    void once_changes_nothing() {
        assertThat(rounds(twoRounds().times(1))).containsExactly("[majority] some", "[complete] all");
    }

    @Test
    void a_bare_round_of_the_last_time_can_still_get_a_claim() {
        spec.termination("ends")
                .then()
                .then()
                .then("all", Consensus.allDecided())
                .times(2);

        spec.afterGoodRound("ends", 5, "some", Consensus.someDecided());

        assertThat(rounds(spec.terminations().get(0))).endsWith("[] round 4 is over", "[] some", "[] all");
    }

    @Test
    void a_restated_termination_repeats_the_rounds_before_times() {
        twoRounds().times(3);

        spec.restate("ends", 2, List.of("some"));

        assertThat(rounds(spec.terminations().get(0)))
                .hasSize(5)
                .endsWith("[majority] round 4 is over", "[complete] all");
    }

    @Test
    void times_comes_once_and_last() {
        GoodPhases<RoundProcess<?, ?>> repeated = twoRounds().times(2);

        assertThatThrownBy(() -> repeated.times(2)).hasMessageEndingWith("after times(2); call times once, last");
        assertThatThrownBy(repeated::then).hasMessageEndingWith("after times(2); call times once, last");
    }

    @Test
    void it_needs_a_goal_and_a_count_in_range() {
        GoodPhases<RoundProcess<?, ?>> phases = twoRounds();

        assertThatThrownBy(() -> phases.times(0)).hasMessageEndingWith("times(0); good rounds come from 1 to 64 times");
        assertThatThrownBy(() -> phases.times(65)).isInstanceOf(ProtocolException.class);
        assertThatThrownBy(() -> phases.then().times(2)).hasMessageContaining("does not end in a goal");
    }
}
