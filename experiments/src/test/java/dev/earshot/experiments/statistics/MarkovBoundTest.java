package dev.earshot.experiments.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class MarkovBoundTest {
    private static LatencyHistogram run(double nanos) {
        QuantileRecorder one = new QuantileRecorder();
        one.add(nanos);
        return one.latencies();
    }

    @Test
    void two_very_slow_runs_bound_the_mean_and_a_high_quantile_but_not_the_median() {
        List<LatencyHistogram> runs = Collections.nCopies(2, run(8e9));

        assertThat(MarkovBound.of(runs, LatencyStatistic.MEAN, 0.001)).isCloseTo(253e6, withinPercentage(0.1));
        assertThat(MarkovBound.of(runs, LatencyStatistic.P99, 0.001)).isCloseTo(8e9, withinPercentage(0.1));
        assertThat(MarkovBound.of(runs, LatencyStatistic.P50, 0.001)).isZero();
    }

    @Test
    void rare_stalls_put_the_bound_above_the_mean_no_more_often_than_the_risk_allows() {
        SplittableRandom random = new SplittableRandom(1);
        double mean = 0.2 * 1e9 + 0.8 * 1e3;

        long misses = Stream.generate(() -> Stream.generate(() -> run(random.nextDouble() < 0.2 ? 1e9 : 1e3))
                        .limit(2)
                        .toList())
                .limit(1000)
                .filter(runs -> MarkovBound.of(runs, LatencyStatistic.MEAN, 0.05) > mean)
                .count();

        assertThat(misses).isBetween(1L, 50L);
    }
}
