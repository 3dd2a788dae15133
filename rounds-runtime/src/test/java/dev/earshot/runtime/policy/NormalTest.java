package dev.earshot.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class NormalTest {
    @Test
    void deviates_of_the_normal_distribution_are_those_of_the_tables() {
        assertThat(Normal.above(0.5)).isEqualTo(0);
        assertThat(Normal.above(0.025)).isEqualTo(1.959963985);
        assertThat(Normal.above(2.866515719e-7)).isCloseTo(5, within(1e-8));
        assertThat(Normal.above(6.220960574e-16)).isCloseTo(8, within(1e-8));
        assertThatThrownBy(() -> Normal.above(0.6))
                .hasMessage("probability = 0.6; expected a value from 1e-300 to 0.5");
    }
}
