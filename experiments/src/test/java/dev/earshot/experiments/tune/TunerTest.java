package dev.earshot.experiments.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyStatistic;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import org.apache.commons.statistics.distribution.NormalDistribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TunerTest {
    /** Four messages in a row, each with a delay that is a function of the point. */
    private static Tuner.Result search(DoubleUnaryOperator millis) throws InterruptedException {
        Tuner.Study study = (values, repetitions, seed) -> {
            List<String> delays = values.stream()
                    .map(value -> Math.round(1e6 * millis.applyAsDouble(Double.parseDouble(value))) + "ns")
                    .toList();
            return Toys.read(
                    "protocol: ToyLastVoting\ntimeout: 9s\nrepetitions: " + repetitions + "\ndelay: " + delays);
        };
        return new Tuner(study, TuningRange.of("1.0..1000"), LatencyStatistic.MEAN, 0.05, 2, () -> {}).search(200, 0);
    }

    private static double valley(double point, double bottom) {
        return 1 + Math.pow(Math.log(point / bottom), 2);
    }

    @Test
    void it_finds_the_bottom_of_a_valley_and_the_range_within_five_percent() throws InterruptedException {

        Tuner.Result result = search(point -> valley(point, 37.77));
        List<Double> good = result.ratios().keySet().stream()
                .filter(point -> result.ratios().get(point).verdict(0.05) == Verdict.AS_GOOD)
                .toList();

        assertThat(result.confirmed()).isTrue();
        assertThat(result.winner().orElseThrow()).isBetween(36.0, 39.5);
        // exactly, from 30.2 to 47.2
        assertThat(good.get(0)).isBetween(30.1, 33.0);
        assertThat(good.get(good.size() - 1)).isBetween(43.0, 47.3);
        assertThat(result.runs()).isLessThanOrEqualTo(200);
    }

    @Tag("medium")
    @Test
    void it_follows_a_narrow_valley_that_loses_in_the_scan() throws InterruptedException {
        // the scan has 8.66 and 13.3, where the latencies are 3.1 and 1.14
        Tuner.Result result = search(point -> point < 10 ? 4 - point / 10 : Math.min(point / 11.7, valley(point, 300)));

        assertThat(result.confirmed()).isTrue();
        assertThat(result.winner().orElseThrow()).isBetween(10.0, 10.5);
    }

    private static List<String> points(String text, int count) {
        TuningRange range = TuningRange.of(text);
        return range.points(range.low(), range.high(), count).stream()
                .map(range::text)
                .toList();
    }

    @Test
    void a_range_is_of_times_numbers_or_whole_numbers_anywhere_in_a_value() {
        assertThat(points("100us..1s", 3)).containsExactly("0.1ms", "10ms", "1000ms");
        assertThat(points("0%..10%", 3)).containsExactly("0", "0.05", "0.1");
        assertThat(points("after(1..3)", 17)).containsExactly("after(1)", "after(2)", "after(3)");
        assertThat(points("p0@1ms..{2ms..8ms}", 3)).containsExactly("p0@1ms..2ms", "p0@1ms..4ms", "p0@1ms..8ms");
    }

    /** A message is sent again at each timeout until one is in time. Drawing that directly is far cheaper than rounds. */
    private static final class Retries implements Tuner.Study {
        @Override
        public Experiment of(List<String> values, int repetitions, long seed) {
            return Toys.read(
                    "protocol: ToyLastVoting\ndelay: log-normal(median 10ms, sigma 1.5)\nrandom-numbers: shared\nseed: "
                            + seed + "\nrepetitions: " + repetitions + "\ntimeout: " + values);
        }

        @Override
        public ExperimentRunner.Simulator simulator() {
            return (setting, seed) -> {
                double timeout =
                        Double.parseDouble(setting.texts().get(Key.TIMEOUT).replace("ms", ""));
                SplittableRandom random = new SplittableRandom(seed);
                double millis = 0;
                double delay;
                do {
                    delay = 10 * StrictMath.exp(1.5 * random.nextGaussian());
                    millis += Math.min(delay, timeout);
                } while (delay > timeout);
                return new Measurements().set(Metric.DECIDED, 1).set(Metric.LATENCY, 1e6 * millis);
            };
        }

        /** With a delay X, it is E[min(X, t)] / P(X ≤ t), and lowest at 3.5 ms. */
        static double mean(double t) {
            double z = Math.log(t / 10) / 1.5;
            NormalDistribution normal = NormalDistribution.of(0, 1);
            return (10 * Math.exp(1.5 * 1.5 / 2) * normal.cumulativeProbability(z - 1.5)
                            + t * normal.survivalProbability(z))
                    / normal.cumulativeProbability(z);
        }
    }

    @Test
    @Tag("heavy")
    void of_100_searches_most_are_confident_and_few_contradict_the_closed_form() throws InterruptedException {
        int confirmed = 0;
        int wrong = 0;
        for (int seed = 8000; seed < 8100; seed++) {
            Tuner.Result result = new Tuner(
                            new Retries(), TuningRange.of("1ms..1s"), LatencyStatistic.MEAN, 0.05, 1, () -> {})
                    .search(100_000, seed);
            confirmed += result.confirmed() ? 1 : 0;
            wrong += result.ratios().entrySet().stream()
                            .anyMatch(it -> it.getValue().verdict(0.05)
                                    == (Retries.mean(it.getKey()) > 1.05 * Retries.mean(3.5)
                                            ? Verdict.AS_GOOD
                                            : Verdict.WORSE))
                    ? 1
                    : 0;
            System.out.println("up to seed " + seed + ": confirmed " + confirmed + ", with any wrong answer " + wrong);
        }

        assertThat(confirmed).isGreaterThanOrEqualTo(80);
        assertThat(20 * wrong).isLessThanOrEqualTo(confirmed);
    }
}
