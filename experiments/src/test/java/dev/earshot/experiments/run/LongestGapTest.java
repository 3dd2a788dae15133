package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.Toys;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LongestGapTest {
    private static Setting setting(String keys) {
        return Toys.read("protocol: ToyLastVoting\nmonitor: 0.01%\ntimeout: 50ms\n" + keys.replace("; ", "\n"))
                .onlySetting();
    }

    /** The simple way, from the rows of all instances. */
    private static long reference(List<String> rows, long warmNanos) {
        List<String[]> cells = rows.stream().map(row -> row.split(",", -1)).toList();
        long start = warmNanos > 0
                ? warmNanos
                : cells.stream()
                        .filter(row -> row[4].equals("0"))
                        .mapToLong(row -> Long.parseLong(row[1]))
                        .min()
                        .orElseThrow();
        long[] times = Stream.concat(
                        Stream.of(start), cells.stream().map(row -> Long.parseLong(row[1]) + Long.parseLong(row[2])))
                .filter(time -> time >= start)
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        long longest = 0;
        for (int i = 1; i < times.length; i++) {
            longest = Math.max(longest, times[i] - times[i - 1]);
        }
        return longest;
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "load: sequential; instances: 30; crash: p0@200ms",
                "load: window(20); instances: 2500; warm-up: 40; loss: 0.05",
                "load: rate(500/s); instances: 2500; warm-up: 300ms; loss: 0.05",
                "load: window(8); instances: 2500; end: majority; loss: 0.02; pause: p2@100ms..4s"
            })
    void it_is_the_longest_distance_between_the_sorted_decisions(String keys) {
        Setting setting = setting("delay: uniform(1ms, 9ms); " + keys);
        SimulatedRun<?> run = new SimulatedRun<>(setting.protocol(), setting.parameters(), 7, null);
        List<String> rows = new ArrayList<>();
        run.rowsTo(rows::add);

        double gap = run.run().get(Metric.LONGEST_GAP);

        assertThat(gap).isEqualTo((double)
                reference(rows, setting.parameters().design().warmNanos()));
    }

    @Test
    void the_last_gap_of_a_run_that_hangs_lasts_until_the_limit() {
        Measurements run = ExperimentRunner.simulated(
                setting("delay: 5ms; instances: 9; limit: 2s; rules: plain; partition: p0 | p1 | p2@50ms"), 0);

        assertThat(run.isFinished()).isFalse();
        assertThat(run.get(Metric.LONGEST_GAP)).isEqualTo(50e6 + 2e9 - run.get(Metric.DECIDED) * 20e6);
    }

    @Test
    void a_decision_that_is_reported_late_still_splits_its_gap() {
        LongestGap gap = new LongestGap();
        gap.startAt(0);
        for (long time = 100; time < 5000; time++) {
            gap.add(time);
            gap.settleBefore(60);
        }
        gap.add(60);

        assertThat(gap.until(0)).isEqualTo(60);
    }
}
