package dev.earshot.experiments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class SweptArgumentsTest {
    private static final String TWO = "timeout: backoff(initial {5ms, 9 ms}, factor {2, 3, 4}, 1s)\n";

    private static Experiment read(String keys) {
        return Toys.read("protocol: ToyLastVoting\n" + keys);
    }

    @Test
    void the_only_argument_that_varies_is_the_axis() {
        Experiment experiment = read("timeout: backoff(5ms, factor {2, 3}, 1s)\n");

        assertThat(experiment.x().name()).isEqualTo("timeout.factor");
        assertThat(experiment.x().values()).containsExactly("2", "3");
        assertThat(experiment.besideX()).isEmpty();
    }

    @Test
    void of_two_arguments_x_chooses_one_and_the_other_makes_the_lines() {
        Experiment experiment = read(TWO + "x: initial\n");

        assertThat(experiment.arguments()).map(GridAxis::name).containsExactly("timeout.initial", "timeout.factor");
        assertThat(experiment.x().values()).containsExactly("5ms", "9ms");
        assertThat(experiment.besideX())
                .flatMap(GridAxis::values)
                .hasSize(3)
                .contains("backoff(initial *, factor 2, 1s)");
        assertThat(read(TWO).x().values())
                .as("without x, all combinations are rivals")
                .hasSize(6);
    }

    @Test
    void policies_that_sweep_the_same_list_share_the_axis() {
        Experiment experiment = read(
                "timeout: ['backoff(initial {5ms, 9ms}, 2, 1s)', 'linear(initial {5ms, 9ms}, 5ms, 1s)']\nx: timeout.initial\n");

        assertThat(experiment.x().values()).containsExactly("5ms", "9ms");
        assertThat(experiment.besideX().get(0).values()).hasSize(2);
    }

    @Test
    void an_argument_that_a_baseline_lacks_is_a_column_and_no_axis() {
        String keys = "timeout: [20ms, 'backoff(5ms, factor {2, 3}, 1s)']\n";
        Experiment experiment = read(keys);

        assertThat(experiment.settings())
                .map(experiment.arguments().get(0)::valueIn)
                .containsExactly("", "2", "3");
        assertThatThrownBy(() -> read(keys + "x: factor\n"))
                .hasMessageContaining("not every value of timeout sweeps factor over the same list");
    }

    @Test
    void a_label_of_two_keys_needs_its_key() {
        String keys = "delay: exponential(1ms, mean {2ms, 4ms})\njournal: exponential(1ms, mean {1ms, 2ms})\n";

        assertThatThrownBy(() -> read(keys + "x: mean\n")).hasMessageContaining("write delay.mean or journal.mean");
        assertThat(read(keys + "x: journal.mean\n").x().key()).isEqualTo(Key.JOURNAL);
    }
}
