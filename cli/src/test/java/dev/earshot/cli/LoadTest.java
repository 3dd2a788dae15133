package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What studies count, and how they follow a load over time. */
class LoadTest {
    /** An instance takes 20 ms. */
    private static final String STEADY =
            "--set protocol=LastVoting --set timeout=5s --set repetitions=2 --set rules=default --set warm-up=none --out o";

    @TempDir
    Path folder;

    private JsonNode json(String command) throws IOException {
        Ran ran = ran(folder, "experiment " + command + " --format json");
        assertThat(ran.exit()).as(ran.both()).isLessThan(3);
        return new ObjectMapper().readTree(ran.out());
    }

    /** The mean of a plot's values in some intervals. */
    private double plotted(String name, int from, int to) throws IOException {
        return Files.readAllLines(folder.resolve("o/plots/" + name + "-over-time.csv"))
                .subList(from + 1, to + 1)
                .stream()
                .mapToDouble(row -> Double.parseDouble(row.split(",", -1)[3]))
                .average()
                .orElseThrow();
    }

    private static List<Integer> messages(JsonNode cell) {
        return Stream.of("algorithm_messages", "signals", "notices")
                .map(name -> cell.requiredAt("/" + name + "/estimate").asInt())
                .toList();
    }

    @Test
    void messages_signals_and_notices_are_counted_apart() throws IOException {
        JsonNode cells =
                json(STEADY + " --set n=5 --set crash=none,p0 --set rules=0.8").findValue("cells");

        assertThat(messages(cells.get(0))).containsExactly(16, 0, 0);
        assertThat(messages(cells.get(1)).get(1)).as("signals").isPositive();
        assertThat(messages(json(STEADY
                                        + " --set n=5 --set rules=0.8 --set loss=0.5 --set timeout=20ms --set instances=5 --replace")
                                .findValue("cells")
                                .get(0))
                        .get(2))
                .as("notices")
                .isPositive();
    }

    @Test
    void a_rate_changes_in_steps() throws IOException {
        JsonNode study = json(STEADY + " --set duration=3s --set limit=1s --set load=rate(100/s)+rate(400/s)@1s..2s");

        assertThat(study.get("exit").asInt()).isZero();
        assertThat(plotted("throughput", 0, 20)).isCloseTo(100, withinPercentage(20));
        assertThat(plotted("throughput", 20, 40)).isCloseTo(400, withinPercentage(10));
        assertThat(plotted("throughput", 41, 60)).isCloseTo(100, withinPercentage(20));
        assertThat(plotted("latency", 0, 50)).isEqualTo(20);
        assertThat(plotted("timeout", 0, 50)).isEqualTo(5000);
    }

    @Test
    void a_window_changes_in_steps() throws IOException {
        JsonNode study = json(STEADY + " --set duration=600ms --set load=sequential+window(3)@200ms+window(2)@400ms");

        assertThat(study.at("/result/decided").asInt()).isEqualTo(2 * (10 + 30 + 20));
        assertThat(study.findValue("decisions_per_s").get("estimate").asDouble())
                .isEqualTo(100);
    }

    @Test
    @Tag("medium")
    void akka_has_the_arrivals_of_the_simulation() throws IOException {
        JsonNode cells = json(STEADY
                        + " --set engine=simulated,akka --set random-numbers=shared --set duration=100ms --set limit=10m --set load=rate(50/s)+rate(400/s)@50ms")
                .findValue("cells");

        assertThat(cells.at("/1/decided").asInt())
                .isGreaterThan(20)
                .isEqualTo(cells.at("/0/decided").asInt());
        assertThat(cells.at("/1/timeout_mean_ns/estimate").asDouble()).isEqualTo(5e9);
    }

    @Tag("medium")
    @Test
    void only_an_overloaded_run_is_given_up() throws IOException {
        String study = STEADY
                + " --set limit=990ms --set instances=1000 --set compute=1ms --set load=sequential,rate(100/s),rate(500/s)";

        assertThat(json(study).findValues("instance_latency_ns"))
                .extracting(it -> it.get("max").isNumber())
                .containsExactly(true, true, false);
    }

    @Tag("medium")
    @Test
    void wrong_durations_and_steps_are_refused() throws IOException {
        for (List<String> wrong : List.of(
                List.of("duration=0s", "expected a time above 0"),
                List.of("duration=1s --set instances=5", "instances is given too"),
                List.of("duration=1s --set warm-up=1s", "nothing to measure within the duration"),
                List.of("duration=1s --set delay=none", "the duration never ends"),
                List.of("load=rate(1/s)+rate(2/s)", "needs one time"),
                List.of("load=rate(1/s)+window(2)@1s", "all rates or all windows"),
                List.of("load=window(1)+window(2)@2s+window(3)@1s", "must rise"))) {
            assertThat(ran(folder, "experiment " + STEADY + " --set " + wrong.get(0))
                            .err())
                    .contains(wrong.get(1));
        }
    }

    @Test
    void frozen_time_series_merge_and_compare() throws IOException {
        Path frozen = Path.of("src/test/resources/releases/0.6.0/shards/series").toAbsolutePath();

        Ran merged = Ran.in(folder, "merge", frozen.toString(), "--out", "o");

        assertThat(merged.exit()).as(merged.both()).isZero();
        assertThat(folder.resolve("o/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
        assertThat(plotted("throughput", 31, 60)).isEqualTo(100);
        assertThat(Ran.in(folder, "experiment", "compare", frozen.toString(), "o")
                        .out())
                .contains("ratio of mean 1.000", "regressions=0");
    }

    @Test
    void one_slow_instance_does_not_excuse_a_later_one_that_hangs() throws IOException {
        String study = STEADY + " --set instances=100 --set pause=p0@0s..25s --set partition=p0|p1|p2@26s";

        assertThat(ran(folder, "experiment " + study).out()).contains("a lower bound", " inf");
    }

    @Test
    void a_steady_rate_has_no_peak_at_its_start() throws IOException {
        json(STEADY + " --set duration=600ms --set load=rate(5/s) --set repetitions=50");

        assertThat(plotted("throughput", 2, 12)).isCloseTo(5, withinPercentage(50));
    }
}
