package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("medium")
class RankingTest {
    @TempDir
    Path folder;

    /** Three timeouts with these latencies. The first run of each violating setting breaks a claim. */
    private static Summary summary(int repetitions, Set<Integer> violating, int... millis) {
        Experiment experiment =
                Toys.read("protocol: ToyOneThirdRule\nn: 3\ntimeout: [1s, 2s, 3s]\nrepetitions: " + repetitions + "\n");
        List<Run> runs = new ArrayList<>();
        for (int setting = 0; setting < millis.length; setting++) {
            for (int i = 0; i < repetitions; i++) {
                Measurements measured = new Measurements();
                Stream.of(Metric.values()).forEach(metric -> measured.set(metric, 0));
                measured.set(Metric.PROPOSED, 1)
                        .set(Metric.DECIDED, 1)
                        .set(Metric.LATENCY, nanos(millis[setting], i + setting))
                        .set(Metric.BROKEN, i == 0 && violating.contains(setting) ? 1 : 0);
                runs.add(new Run(setting, i, i, measured));
            }
        }
        return Summary.of(experiment, runs);
    }

    /** A negative latency stands for one that varies by half, against its neighbours. */
    private static double nanos(int millis, int run) {
        return 1e6 * (millis < 0 ? -millis * (0.5 + run % 2) : millis);
    }

    private static String sentence(Summary summary) {
        return Ranking.of(summary).get(0).sentence().orElseThrow();
    }

    private String page(Summary summary) throws Exception {
        ExperimentReport.write(summary, folder, Map.of(), file -> {});
        return Files.readString(folder.resolve("report.html")).replaceAll("</t[dh]><td[^>]*>", " | ");
    }

    @Test
    void a_setting_that_violates_a_claim_does_not_win() throws Exception {
        Summary summary = summary(20, Set.of(0), 50, 100, 200);

        assertThat(sentence(summary)).isEqualTo("lowest mean latency: timeout=2s; violates a claim: 1s; worse: 3s");
        assertThat(page(summary)).contains("| violates a claim | <", "| winner | mean");
        assertThat(sentence(summary(20, Set.of(0, 1, 2), 50, 100, 200)))
                .isEqualTo("lowest mean latency: none; violates a claim: 1s, 2s, 3s");
    }

    @Test
    void a_slightly_slower_setting_is_said_to_be_within_the_tolerance() {
        assertThat(sentence(summary(20, Set.of(), 100, 104, 110)))
                .isEqualTo("lowest mean latency: timeout=1s; within 5 %: 2s; worse: 3s");
    }

    @Test
    void a_setting_that_is_worse_does_not_make_a_winner_of_the_lowest_estimate() throws Exception {
        Summary summary = summary(20, Set.of(), 900, -110, -100);

        assertThat(sentence(summary)).isEqualTo("lowest mean latency: cannot tell which of timeout=2s, 3s; worse: 1s");
        assertThat(page(summary)).contains("the runs cannot tell which").doesNotContain("| mean", "| p99 of");
    }

    @Test
    void single_runs_have_no_winner() throws Exception {
        Summary summary = summary(1, Set.of(), 50, 100, 200);

        assertThat(sentence(summary)).isEqualTo("lowest mean latency: cannot tell which of timeout=1s, 2s, 3s");
        assertThat(page(summary)).doesNotContain("| mean");
    }
}
