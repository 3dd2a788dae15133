package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ShortfallTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            window(4)   | p0@1s                              | 990ms | false | true
            every(10ms) | p0@1s                              | 990ms | false | true
            window(4)   | p0@1s                              | 990ms | true  | false
            sequential  | p0@1s                              | 990ms | false | false
            window(4)   | p0@1s                              | none  | false | false
            window(4)   | p0                                 | 990ms | false | false
            window(4)   | restarts(p0, up 200ms, down 200ms) | 990ms | false | false
            """)
    void a_run_without_a_stored_window_is_not_ranked_if_an_open_warm_up_may_have_met_its_event(
            String load, String crash, String warmUp, boolean storesWindow, boolean isInDoubt) {
        Map<Key, String> given = Map.of(Key.LOAD, load, Key.CRASH, crash, Key.WARM_UP, warmUp, Key.DURATION, "4s");
        Function<Key, String> values = key -> given.getOrDefault(key, key.byDefault());
        Measurements run = new Measurements()
                .set(Metric.PROPOSED, 100)
                .set(Metric.DECIDED, 100)
                .set(Metric.LENGTH, 4e9)
                .set(Metric.MEASURED, 3.005e9)
                .set(Metric.WINDOW_START, storesWindow ? 0.999e9 : Double.NaN)
                .set(Metric.WINDOW_END, storesWindow ? 4e9 : Double.NaN);
        Shortfall.Finder finder = new Shortfall.Finder(values, SettingTraits.ofValues(values));

        finder.add(run);

        assertThat(finder.found(1))
                .isEqualTo(Optional.of(Shortfall.OPEN_WARM_UP).filter(any -> isInDoubt));
    }
}
