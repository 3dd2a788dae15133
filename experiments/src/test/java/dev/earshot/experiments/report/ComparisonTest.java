package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.StallCauses;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.statistics.Difference;
import dev.earshot.experiments.statistics.LatencyStatistic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {
    @TempDir
    Path folder;

    private static final double NEVER = Double.POSITIVE_INFINITY;

    /** Runs of one instance with these latencies. */
    private static ComparedRuns sample(int runs, IntToDoubleFunction latency) {
        return sample(runs, latency, i -> Double.NaN, i -> 0);
    }

    private static ComparedRuns sample(
            int count, IntToDoubleFunction latency, IntToDoubleFunction within, IntToDoubleFunction broken) {
        List<Run> runs = new ArrayList<>();
        List<Double> decided = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Measurements measured = new Measurements()
                    .set(Metric.PROPOSED, 1)
                    .set(Metric.LENGTH, 1)
                    .set(Metric.DECIDED, latency.applyAsDouble(i) == NEVER ? 0 : 1)
                    .set(Metric.LATENCY, latency.applyAsDouble(i))
                    .set(Metric.LATENCY_P99, within.applyAsDouble(i))
                    .set(Metric.BROKEN, broken.applyAsDouble(i));
            runs.add(new Run(0, i, i, measured));
            decided.add(latency.applyAsDouble(i) == NEVER ? 0.0 : 1.0);
        }
        ComparedRuns.Builder compared = new ComparedRuns.Builder();
        for (int i = 0; i < runs.size(); i++) {
            // as runs of several instances that kept only their medians
            compared.instances.add(
                    runs.get(i), 2, StallCauses.of(Key::byDefault, SettingTraits.ofValues(Key::byDefault)));
            compared.add(
                    runs.get(i), Stream.of(Key.values()).map(Key::byDefault).toList(), decided.get(i));
        }
        return compared.build();
    }

    private static Comparison of(ComparedRuns first, ComparedRuns second) {
        return new Comparison(
                List.of(new Comparison.Compared(
                        Map.of(), first, second, Difference.between(first.latencies, second.latencies))),
                List.of(first),
                List.of(second),
                LatencyStatistic.MEAN);
    }

    private static Set<Criterion> worse(ComparedRuns first, ComparedRuns second) {
        Comparison comparison = of(first, second);
        return comparison.regressions(0.05).getOrDefault(comparison.settings().get(0), Set.of());
    }

    @Test
    void where_less_is_decided_that_is_a_regression_though_the_medians_are_the_same() {
        ComparedRuns all = sample(100, i -> 20);
        ComparedRuns most = sample(100, i -> i % 4 == 0 ? NEVER : 20);
        ComparedRuns nearly = sample(100, i -> i % 11 == 0 ? NEVER : 20);

        assertThat(worse(all, most)).containsExactly(Criterion.TAIL, Criterion.DECIDED);
        // a tenth of the runs lies beyond the tail
        assertThat(worse(all, nearly)).containsExactly(Criterion.DECIDED);
        assertThat(worse(most, all)).isEmpty();
        assertThat(worse(most, most)).isEmpty();
    }

    @Test
    void a_longer_tail_is_a_regression_over_runs_and_within_runs() {
        ComparedRuns calm = sample(100, i -> 20 + i % 3, i -> 25, i -> 0);

        assertThat(worse(calm, sample(100, i -> i % 7 == 0 ? 90 : 20 + i % 3, i -> 25, i -> 0)))
                .containsExactly(Criterion.TAIL);
        assertThat(worse(calm, sample(100, i -> 20 + i % 3, i -> 4000, i -> 0))).containsExactly(Criterion.TAIL_WITHIN);
        assertThat(worse(calm, sample(100, i -> 20 + i % 3, i -> 25.5, i -> 0))).isEmpty();
    }

    @Test
    void a_claim_that_is_false_for_the_first_time_is_a_regression_and_more_often_only_beyond_chance() {
        ComparedRuns none = sample(30, i -> 20);
        ComparedRuns one = sample(30, i -> 20, i -> Double.NaN, i -> i == 0 ? 1 : 0);
        ComparedRuns two = sample(30, i -> 20, i -> Double.NaN, i -> i < 2 ? 1 : 0);
        ComparedRuns many = sample(30, i -> 20, i -> Double.NaN, i -> i < 15 ? 1 : 0);

        assertThat(worse(none, one)).containsExactly(Criterion.REFUTED);
        assertThat(worse(one, two)).isEmpty();
        assertThat(worse(one, many)).containsExactly(Criterion.REFUTED);
        assertThat(worse(many, one)).isEmpty();
    }

    @Test
    void that_nothing_is_decided_any_more_is_a_regression_however_few_runs_there_are() {
        ComparedRuns some = sample(1, i -> 20);
        ComparedRuns none = sample(1, i -> NEVER);

        assertThat(worse(some, none)).containsExactly(Criterion.DECIDED);
        assertThat(of(some, none).isAnyDecided()).isFalse();
        assertThat(worse(none, none)).isEmpty();
    }

    @Test
    void of_three_runs_each_nothing_can_be_told_from_chance() {
        assertThat(of(sample(3, i -> i), sample(3, i -> 100 + i)).undecided(0.05))
                .hasSize(1);
        assertThat(worse(sample(3, i -> i), sample(3, i -> 100 + i))).isEmpty();
        assertThat(of(sample(8, i -> i), sample(8, i -> 100 + i)).undecided(0.05))
                .isEmpty();
        assertThat(worse(sample(8, i -> i), sample(8, i -> 100 + i))).contains(Criterion.MEDIAN);
    }

    @Tag("medium")
    @Test
    void a_line_that_is_no_run_is_named_whatever_is_wrong_in_it() throws Exception {
        Experiment experiment = Toys.read("protocol: ToyOneThirdRule\ntimeout: 10ms\ninstances: 3\nrepetitions: 2\n");
        ExperimentRunner.run(experiment, folder, 1, (done, all, earlier) -> {});
        Path runs = folder.resolve("runs.csv");
        List<String> good = Files.readAllLines(runs);
        List<String> header = List.of(good.get(0).split(","));

        for (String column : List.of("cell", "repetition", "seed", "instances", "decided")) {
            for (String value : List.of("x", "", "NaN", "99999999999999999999999")) {
                String[] fields = good.get(2).split(",", -1);
                fields[header.indexOf(column)] = value;
                Files.write(runs, List.of(good.get(0), good.get(1), String.join(",", fields)));

                assertThatThrownBy(() -> Comparison.of(folder, folder, Set.of()))
                        .as("%s = %s", column, value)
                        .hasMessage(runs + ":3 is no run; run the study again");
            }
        }
    }

    @Test
    void runs_of_the_same_are_seldom_a_regression() {
        int alarms = 0;
        for (int seed = 0; seed < 1000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            IntToDoubleFunction latency =
                    i -> random.nextInt(12) == 0 ? NEVER : random.nextDouble() * random.nextDouble();
            alarms += worse(sample(40, latency), sample(40, latency)).isEmpty() ? 0 : 1;
        }
        // medians, tails and what is decided together
        assertThat(alarms / 1000.0).isBetween(0.0, 0.06);
    }
}
