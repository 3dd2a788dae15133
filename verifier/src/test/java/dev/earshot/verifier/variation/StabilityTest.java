package dev.earshot.verifier.variation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.variation.Stability.Spread;
import java.util.List;
import org.junit.jupiter.api.Test;

class StabilityTest {
    @Test
    void a_verdict_that_depends_on_the_seed_is_brittle() {
        assertThat(new Spread("", List.of(5L, 5L), List.of(1)).isBrittle()).isTrue();
        assertThat(new Spread("", List.of(5L, 5L), List.of(0, 1)).isBrittle()).isFalse();
    }

    @Test
    void effort_is_brittle_where_it_is_large_and_differs_tenfold() {
        assertThat(new Spread("", List.of(2_000_000L, 200_000L), List.of()).isBrittle())
                .isTrue();
        assertThat(new Spread("", List.of(2_000_000L, 300_000L), List.of()).isBrittle())
                .isFalse();
        assertThat(new Spread("", List.of(20_000L, 200L), List.of()).isBrittle())
                .isFalse();
    }
}
