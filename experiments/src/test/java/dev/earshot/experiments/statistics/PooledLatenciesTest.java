package dev.earshot.experiments.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.runtime.policy.Normal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.function.LongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PooledLatenciesTest {
    private static PooledLatencies.RunLatencies run(long seed, int instances, DoubleSupplier latency) {
        QuantileRecorder tally = new QuantileRecorder();
        DoubleStream.generate(latency).limit(instances).forEach(tally::add);
        return new PooledLatencies.RunLatencies(seed, tally.latencies());
    }

    private static PooledLatencies pool(int runs, LongFunction<PooledLatencies.RunLatencies> run) {
        return PooledLatencies.of(LongStream.range(0, runs).mapToObj(run).toList())
                .orElseThrow();
    }

    /** Log-normal with median 1 ms and sigma 1. A part of the variance is common to a run. */
    private static PooledLatencies logNormal(
            SplittableRandom random, int runs, int instances, double common, boolean asIfIndependent) {
        List<PooledLatencies.RunLatencies> parts = new ArrayList<>();
        for (int r = 0; r < runs; r++) {
            double ofRun = Math.sqrt(common) * random.nextGaussian();
            for (int i = 0; i < (asIfIndependent ? instances : 1); i++) {
                parts.add(run(
                        parts.size(),
                        asIfIndependent ? 1 : instances,
                        () -> 1e6 * Math.exp(ofRun + Math.sqrt(1 - common) * random.nextGaussian())));
            }
        }
        return PooledLatencies.of(parts).orElseThrow();
    }

    private static List<Double> coverage(int trials, LongFunction<PooledLatencies> draw) {
        double[] covered = new double[LatencyStatistic.REPORTED.size()];
        for (int seed = 0; seed < trials; seed++) {
            PooledLatencies pool = draw.apply(seed);
            for (int i = 0; i < covered.length; i++) {
                LatencyStatistic statistic = LatencyStatistic.REPORTED.get(i);
                double truth = 1e6 * Math.exp(statistic.isMean() ? 0.5 : Normal.above(1 - statistic.part()));
                Interval it = pool.interval(statistic);
                covered[i] += it.low() <= truth && truth <= it.high() ? 1.0 / trials : 0;
            }
        }

        return Arrays.stream(covered).boxed().toList();
    }

    @Test
    @Tag("medium")
    void intervals_cover_a_known_distribution_whether_or_not_the_instances_of_a_run_are_correlated() {
        for (double common : new double[] {0, 0.5}) {
            assertThat(coverage(400, seed -> logNormal(new SplittableRandom(seed), 60, 40, common, false)))
                    .as("correlation %s", common)
                    .allSatisfy(share -> assertThat(share).isBetween(0.91, 0.995));
        }
    }

    @Test
    @Tag("medium")
    void with_the_instance_as_the_unit_they_would_not() {
        assertThat(coverage(60, seed -> logNormal(new SplittableRandom(seed), 60, 40, 0.5, true))
                        .subList(0, 3))
                .allSatisfy(share -> assertThat(share).isLessThan(0.7));
    }

    @Test
    @Tag("medium")
    void equal_distributions_with_rare_timeouts_are_seldom_told_apart_with_unequal_numbers_of_runs() {
        int alarms = 0;
        for (int seed = 0; seed < 400; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            LongFunction<PooledLatencies.RunLatencies> draw =
                    i -> run(i, 10, () -> random.nextInt(100) == 0 ? 5e9 : random.nextDouble(2e7));
            alarms += pool(100, draw)
                                    .over(pool(10, i -> draw.apply(~i)), LatencyStatistic.MEAN, 0.05)
                                    .low()
                            > 1
                    ? 1
                    : 0;
        }
        assertThat(alarms).isLessThanOrEqualTo(20);
    }

    @Test
    void stored_and_merged_histograms_have_the_quantiles_of_the_sorted_values() {
        SplittableRandom random = new SplittableRandom(1);
        double[] values = random.doubles(3L * QuantileRecorder.EXACT)
                .map(x -> Math.floor(Math.exp(25 * x)) - 1)
                .toArray();
        Iterator<Double> next = Arrays.stream(values).iterator();
        int[] sizes = {0, 1, QuantileRecorder.EXACT, 2 * QuantileRecorder.EXACT - 1};

        PooledLatencies pool = pool(
                sizes.length,
                i -> new PooledLatencies.RunLatencies(
                        i,
                        LatencyHistogram.parse(
                                run(i, sizes[(int) i], next::next).latencies().text())));

        Quantiles exact = Quantiles.of(values);
        for (double part : new double[] {0.001, 0.2, 0.5, 0.9, 0.99, 0.999}) {
            assertThat(pool.all().at(part)).isBetween(exact.at(part), exact.at(part) * (1 + QuantileRecorder.ERROR));
        }
        assertThat(pool.all().at(1)).isEqualTo(exact.at(1));
        assertThat(pool.estimate(LatencyStatistic.MEAN))
                .isEqualTo(Arrays.stream(values).average().orElseThrow());
    }

    @Test
    void a_histogram_hardly_grows_with_ten_times_the_instances() {
        SplittableRandom random = new SplittableRandom(2);
        DoubleSupplier latency = () -> random.nextDouble(1e7, 4e7);

        assertThat(run(0, 500_000, latency).latencies().text().length())
                .isLessThan(run(0, 50_000, latency).latencies().text().length() * 5 / 4);
    }

    @Test
    void a_damaged_histogram_is_refused() {
        assertThat(LatencyHistogram.parse("h1 1 17 7 5:2 2").count()).isEqualTo(4);
        for (String text : List.of(
                "",
                "h2 1 17 7 5:2 2",
                "h1 -1 17 7 5:2 2",
                "h1 1 NaN 7 5:2 2",
                "h1 1 17 7 5:2",
                "h1 1 17 7 5:0 2",
                "h1 1 17 7 9 -2",
                "h1 1 17 7 5:2:2",
                "h1 1 17 7 5:2 2 ")) {
            assertThatThrownBy(() -> LatencyHistogram.parse(text)).as(text).isInstanceOf(NumberFormatException.class);
        }
    }

    @Test
    void pairs_show_a_difference_that_the_spread_between_runs_hides() {
        PooledLatencies first = pool(30, i -> run(i, 1, () -> 1e6 * (i + 1)));
        PooledLatencies second = pool(30, i -> run(i, 1, () -> 1.1e6 * (i + 1)));

        PooledLatencies unpaired = pool(30, i -> run(~i, 1, () -> 1.1e6 * (i + 1)));
        assertThat(unpaired.over(first, LatencyStatistic.MEAN, 0.2).verdict(0)).isEqualTo(Verdict.CANNOT_TELL);
        assertThat(second.over(first, LatencyStatistic.MEAN, 1e-6).verdict(0.05))
                .isEqualTo(Verdict.WORSE);
        assertThat(first.over(second, LatencyStatistic.MEAN, 1e-6).verdict(0)).isEqualTo(Verdict.AS_GOOD);
    }

    private static CostRatio exponentials(
            int runs, double ratio, double shared, LatencyStatistic by, SplittableRandom random) {
        double[] draws =
                DoubleStream.generate(random::nextExponential).limit(runs).toArray();
        return pool(
                        runs,
                        i -> run(
                                i,
                                1,
                                () -> 1e4
                                        * ratio
                                        * (random.nextDouble() < shared ? draws[(int) i] : random.nextExponential())))
                .over(pool(runs, i -> run(i, 1, () -> 1e4 * draws[(int) i])), by, CostRatio.RISK);
    }

    @Test
    @Tag("medium")
    void the_interval_of_a_ratio_covers_the_true_one_with_and_without_pairs() {
        SplittableRandom random = new SplittableRandom(1);
        for (LatencyStatistic by : List.of(LatencyStatistic.MEAN, LatencyStatistic.P50, LatencyStatistic.P90)) {
            for (double shared : List.of(0.0, 0.8)) {
                long misses = Stream.generate(() -> exponentials(100, 1.3, shared, by, random))
                        .limit(300)
                        .filter(it -> it.low() > 1.3 || it.high() < 1.3)
                        .count();
                assertThat(misses).as("%s, %s shared", by, shared).isLessThanOrEqualTo(22);
            }
        }
    }

    @Test
    @Tag("medium")
    void the_runs_that_are_said_to_be_needed_mostly_give_an_answer() {
        SplittableRandom random = new SplittableRandom(2);
        // two exponential samples of 50 have a relative standard error of 0.2
        int needed = (int) CostRatio.of(1.3, 0.4, 0.4, 50).runsNeeded(0.05).orElseThrow();

        assertThat(Stream.generate(() -> exponentials(needed, 1.3, 0, LatencyStatistic.MEAN, random))
                        .limit(100)
                        .filter(it -> it.verdict(0.05) == Verdict.WORSE)
                        .count())
                .isBetween(70L, 95L);
    }
}
