package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HeadlineTest {
    private static final String THREE = "timeout: [1s, 2s, 3s]\n";
    private static final String TWO = "timeout: [1s, 2s]\n";

    /**
     * The sentence for settings with these latencies in ms. After a number, ! violates a claim, ? decides nothing,
     * and ~ varies by half, against its neighbours.
     */
    private static String headline(String grid, String latencies) {
        Experiment experiment = Toys.read("protocol: ToyOneThirdRule\nn: 3\nrepetitions: 20\n" + grid);
        String[] settings = latencies.split(" ", -1);
        List<Run> runs = new ArrayList<>();
        for (int setting = 0; setting < settings.length; setting++) {
            for (int i = 0; i < 20; i++) {
                runs.add(new Run(setting, i, i, measured(settings[setting], i + setting)));
            }
        }
        return Headline.of(Summary.of(experiment, runs));
    }

    private static Measurements measured(String setting, int run) {
        double nanos =
                1e6 * Integer.parseInt(setting.replaceAll("\\D", "")) * (setting.contains("~") ? 0.5 + run % 2 : 1);
        Measurements measured = new Measurements();
        Stream.of(Metric.values()).forEach(metric -> measured.set(metric, 0));
        return measured.set(Metric.PROPOSED, 1)
                .set(Metric.DECIDED, setting.contains("?") ? 0 : 1)
                .set(Metric.LATENCY, setting.contains("?") ? Double.POSITIVE_INFINITY : nanos)
                .set(Metric.BROKEN, setting.contains("!") ? 1 : 0);
    }

    @Test
    void a_value_is_the_lowest_only_if_all_others_are_worse() {
        assertThat(headline(THREE, "200 100 300"))
                .isEqualTo("Among the 3 settings, timeout=2s has the lowest mean latency, 100 [100, 100] ms.");
        assertThat(headline(THREE, "102 100 300"))
                .isEqualTo(
                        "Among the 3 settings, timeout=2s is within 5 % of the lowest mean latency, with 100 [100, 100] ms, and so is one other.");
    }

    @Test
    void the_lowest_estimate_does_not_win_while_a_rival_may_be_faster() {
        assertThat(headline(THREE, "110~ 100~ 900"))
                .isEqualTo(
                        "Among the 3 settings, the runs cannot tell which of timeout=1s and timeout=2s has the lowest mean latency.");
    }

    @Test
    void without_a_winner_a_value_is_ruled_out_only_if_it_is_worse_in_every_ranking() {
        String grid = THREE + "delay: [1ms, 2ms]\nx: timeout\n";

        assertThat(headline(grid, "110~ 100~ 900 110~ 100~ 900"))
                .endsWith("which timeout has the lowest mean latency, but they rule out timeout=3s.");
        assertThat(headline(grid, "110~ 100~ 900 110~ 100~ 105~"))
                .endsWith("which timeout has the lowest mean latency.");
    }

    @Test
    void a_value_that_no_rival_can_beat_is_named_even_if_a_rival_may_be_as_good() {
        assertThat(headline(TWO, "100 130~")).contains("timeout=1s is within 5 % of the lowest");
    }

    @Test
    void a_winner_whose_protocol_violated_a_claim_is_said_to_have() {
        assertThat(headline(THREE, "50! 100 200"))
                .isEqualTo(
                        "Among the 2 of 3 settings that ran without violating a claim, timeout=2s has the lowest mean latency,"
                                + " 100 [100, 100] ms; ToyOneThirdRule violated a claim in another setting.");
        assertThat(headline("", "50!"))
                .isEqualTo("The mean latency is 50 [50, 50] ms; ToyOneThirdRule violated a claim.");
    }

    @Test
    void nothing_is_called_fast_without_a_comparison() {
        assertThat(headline(TWO, "1? 100"))
                .isEqualTo("Only timeout=2s finished 99 % of the runs, with a mean latency of 100 [100, 100] ms.");
        assertThat(headline(TWO, "1? 1?")).isEqualTo("No latency was measured; 40 of 40 instances stayed undecided.");
        assertThat(headline(TWO, "1! 2!"))
                .startsWith("No setting is ranked, since none ran without violating a claim;");
        assertThat(headline("end: [first, all]\n", "1 2"))
                .isEqualTo("No setting is ranked, since the values of end measure different things.");
    }

    @Test
    void a_recommendation_says_where_nothing_was_decided() {
        assertThat(headline(TWO + "delay: [1ms, 2ms, 3ms, 4ms]\n", "10 20 10 20 10 20 1? 20"))
                .endsWith("for 3 of the 4 values of delay (delay=1ms; delay=2ms; delay=3ms), and is not ranked for 1.");
        assertThat(headline(TWO + "delay: [1ms, 2ms]\n", "10 20 1? 1?"))
                .endsWith("for delay=1ms, and none is ranked for delay=2ms.");
    }

    @Test
    void a_value_is_recommended_only_for_the_rankings_in_which_it_is_good() {
        String start = "timeout=1s is within 5 % of the lowest mean latency for ";

        assertThat(headline(TWO + "delay: [1ms, 2ms]\n", "10 20 30 40"))
                .endsWith(start + "each of the 2 values of delay.");
        assertThat(headline(TWO + "delay: [1ms, 2ms, 3ms]\n", "10 20 40 30 50~ 51~"))
                .endsWith(start + "delay=1ms and timeout=2s for delay=2ms, while the runs cannot tell for delay=3ms.");
        assertThat(headline(TWO + "delay: [1ms, 2ms, 3ms, 4ms]\n", "10 20 10 20 40 30 50~ 51~"))
                .endsWith(
                        start
                                + "2 of the 4 values of delay (delay=1ms; delay=2ms), but worse for 1, while the runs cannot tell for 1.");
        assertThat(headline(TWO + "delay: [1ms, 2ms, 3ms, 4ms, 5ms]\n", "20 10 10 20 10 20 10 20 10 20"))
                .endsWith(start
                        + "4 of the 5 values of delay (delay=2ms; delay=3ms; delay=4ms; and 1 more), but worse for 1.");
    }
}
