package dev.earshot.runtime.experiment.tune;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.experiment.Toys;
import dev.earshot.runtime.statistics.Statistic;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TunerTest {
    /** Four messages in a row, each with a delay that is a function of the point and of the stage. */
    private static Tuner.Result search(java.util.function.DoubleBinaryOperator millis, List<Long> seeds)
            throws InterruptedException {
        Tuner.Study study = (values, repetitions, seed) -> {
            seeds.add(seed);
            List<String> delays = values.stream()
                    .map(value ->
                            Math.round(1e6 * millis.applyAsDouble(Double.parseDouble(value), seeds.size())) + "ns")
                    .toList();
            return Toys.read(
                    "protocol: ToyLastVoting\ntimeout: 9s\nrepetitions: " + repetitions + "\ndelay: " + delays);
        };
        return new Tuner(study, Range.of("1.0..1000"), Statistic.MEAN, 0.05, 2, () -> {}).search(200, 0);
    }

    private static double valley(double point, double bottom) {
        return 1 + Math.pow(Math.log(point / bottom), 2);
    }

    @Test
    void it_finds_the_bottom_of_a_valley_and_the_range_within_five_percent() throws InterruptedException {
        List<Long> seeds = new ArrayList<>();

        Tuner.Result result = search((point, stage) -> valley(point, 37.77), seeds);

        assertThat(result.confirmed()).isTrue();
        assertThat(result.winner().orElseThrow()).isBetween(36.0, 39.5);
        // exactly, from 30.2 to 47.2
        assertThat(result.asGood().get(0)).isBetween(30.1, 33.0);
        assertThat(result.asGood().get(result.asGood().size() - 1)).isBetween(43.0, 47.3);
        assertThat(result.runs()).isBetween(180, 200);
        assertThat(seeds).hasSize(4).doesNotHaveDuplicates();
    }

    @Test
    void a_winner_that_loses_on_fresh_seeds_is_not_confirmed() throws InterruptedException {
        Tuner.Result result = search((point, stage) -> valley(point, stage < 4 ? 37.77 : 90), new ArrayList<>());

        assertThat(result.confirmed()).isFalse();
        assertThat(result.asGood()).isEmpty();
    }

    private static List<String> points(String text, int count) {
        Range range = Range.of(text);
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
}
