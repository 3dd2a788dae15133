package dev.earshot.experiments.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.PooledLatencies.RunLatencies;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CutOffExtrapolationTest {
    private static final int PLANNED = 200;

    private static RunLatencies run(long seed, int measured, double millis) {
        QuantileRecorder recorder = new QuantileRecorder();
        for (int i = 0; i < measured; i++) {
            recorder.add(millis * 1e6);
        }
        return new RunLatencies(seed, recorder.latencies(), PLANNED - measured);
    }

    private static List<RunLatencies> runs(LongFunction<RunLatencies> run) {
        return LongStream.range(0, 300).mapToObj(run).toList();
    }

    /** Every third run is slow, and has this many latencies. */
    private static List<RunLatencies> uneven(int ofSlowRun) {
        return runs(seed -> seed % 3 == 0 ? run(seed, ofSlowRun, 1000) : run(seed, PLANNED, 10));
    }

    private static PooledLatencies pool(List<RunLatencies> runs) {
        return PooledLatencies.of(runs).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mean", "p50", "p90", "p99"})
    void it_gives_the_statistic_of_the_runs_without_a_limit(String name) {
        LatencyStatistic statistic = LatencyStatistic.of(name);
        PooledLatencies measured = pool(uneven(10));

        assertThat(measured.estimate(statistic) * CutOffExtrapolation.factor(uneven(10), measured.all(), statistic))
                .isCloseTo(pool(uneven(PLANNED)).estimate(statistic), withinPercentage(0.2));
    }

    @Test
    void a_ratio_that_the_limit_reverses_has_no_answer_and_more_runs_are_not_advised() {
        PooledLatencies steady = pool(runs(seed -> run(seed, PLANNED, 120)));
        PooledLatencies cutOff = pool(uneven(10));

        for (CostRatio ratio : List.of(
                steady.over(cutOff, LatencyStatistic.MEAN, CostRatio.RISK),
                cutOff.over(steady, LatencyStatistic.MEAN, CostRatio.RISK))) {
            assertThat(ratio.verdict(0.05)).isEqualTo(Verdict.CANNOT_TELL);
            assertThat(ratio.runsNeeded(0.05)).isEmpty();
            assertThat(ratio.remedy(0.05)).isEqualTo("the slow runs are cut off, so raise limit");
        }
    }

    @Test
    void a_setting_that_is_worse_both_ways_is_worse() {
        PooledLatencies fast = pool(runs(seed -> run(seed, PLANNED, 12)));

        assertThat(pool(uneven(10))
                        .over(fast, LatencyStatistic.MEAN, CostRatio.RISK)
                        .verdict(0.05))
                .isEqualTo(Verdict.WORSE);
    }
}
