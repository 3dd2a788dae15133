package dev.earshot.experiments;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParametersTest {
    @Test
    @SuppressWarnings("deprecation")
    void the_constructor_of_20329b77_gives_the_setting_of_a_file_without_the_later_keys() {
        Parameters read = Toys.read("protocol: ToyLastVoting\nn: 5\ninstances: 7\nengine: akka\nrules: 0.8")
                .settings()
                .get(0)
                .parameters();

        Parameters made = new Parameters(
                read.protocol(),
                5,
                read.inputs(),
                read.network(),
                read.plan(),
                read.speeds(),
                read.timeout(),
                read.closing(),
                read.catchUp(),
                read.load(),
                7,
                read.limit(),
                false,
                true);

        assertThat(made).isEqualTo(read);
    }
}
