package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.Toys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineTest {
    @ParameterizedTest
    @ValueSource(strings = {"loss: 0.2", "crash: p1@8ms", "compute: 1ms", "load: window(5)", "journal: 2ms"})
    void the_picture_is_the_same_if_the_run_stops_after_its_first_instance(String key) {
        Setting setting = Toys.read("""
                protocol: ToyLastVoting
                n: 3
                delay: uniform(0ms, 9ms)
                timeout: 20ms
                instances: 10
                """ + key).settings().get(0);

        for (long seed = 0; seed < 10; seed++) {
            assertThat(Timeline.of(setting, seed))
                    .as("seed %d", seed)
                    .contains("heard of")
                    .isEqualTo(Timeline.ofWholeRun(setting, seed));
        }
    }
}
