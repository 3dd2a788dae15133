package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Experiments rest on all instances. */
class TailTest {
    private static final String LOSSY =
            " --set protocol=LastVoting --set delay=uniform(1ms,9ms) --set loss=0.03 --set limit=1000s --set instances=50 --set repetitions=20 --set warm-up=none";
    /** An instance takes 20 ms. */
    private static final String STEADY =
            " --set protocol=LastVoting --set timeout=5s --set instances=10 --set repetitions=2 --set rules=default --set warm-up=none";

    private static final Path RELEASES = Repository.root().resolve("cli/src/test/resources/releases");

    @TempDir
    Path folder;

    private JsonNode json(String command) throws IOException {
        Ran ran = ran(folder, command + " --format json");
        assertThat(ran.exit()).as(ran.both()).isLessThan(3);
        return new ObjectMapper().readTree(ran.out());
    }

    private JsonNode cell(String options) throws IOException {
        return json("experiment" + options).at("/experiment/cells/0");
    }

    private static double millis(JsonNode cell, String path) {
        return cell.requiredAt("/instance_latency_ns/" + path).asDouble(Double.POSITIVE_INFINITY) / 1e6;
    }

    @Tag("medium")
    @Test
    void a_long_timeout_shows_in_the_tail_and_the_ranking_and_the_rows_agree() throws IOException {
        JsonNode slow = cell(
                LOSSY
                        + " --set rules=default --set timeout=5s,20ms --set seed=1 --set rows=instances --set plots=all --out o");

        double[] rows = Files.readAllLines(folder.resolve("o/instances.csv")).stream()
                .filter(row -> row.startsWith("0,"))
                .mapToDouble(row -> Double.parseDouble(row.split(",", -1)[4]) / 1e6)
                .sorted()
                .toArray();
        assertThat(rows).hasSize(1000);
        assertThat(millis(slow, "p99/estimate")).isBetween(5000.0, 5100.0).isCloseTo(rows[989], withinPercentage(0.1));
        assertThat(millis(slow, "max")).isEqualTo(rows[999]);
        assertThat(slow.at("/decisions_per_s/estimate").asDouble())
                .isCloseTo(1e6 / Arrays.stream(rows).sum(), withinPercentage(1e-6));
        assertThat(slow.get("instance_latency_ns").findValuesAsText("too_few"))
                .containsExactly("false", "false", "false", "false", "true");
        assertThat(slow.at("/latency_ns/p90/estimate").asDouble())
                .as("of run medians")
                .isLessThan(25e6);
        assertThat(folder.resolve("o/report.html"))
                .content()
                .containsPattern("all</th><td[^>]*>20ms</td><td[^>]*>100 %<.*>winner</td><td[^>]*>mean")
                .containsPattern("all</th><td[^>]*>5s<.*>worse<");
        assertThat(folder.resolve("o/plots/tail.svg")).content().contains("latency in ms (log)", "longer (log)");
    }

    @Test
    @Tag("medium")
    void a_longer_tail_with_the_same_median_is_a_regression() throws IOException {
        cell(LOSSY + " --set rules=default --set timeout=20ms --out a");
        cell(LOSSY + " --set rules=default --set timeout=5s --out b");

        Ran worse = ran(folder, "experiment compare a b --ignore timeout");

        assertThat(worse.out())
                .contains("higher mean: ", "higher p99: ", "lower throughput: ")
                .doesNotContain("higher p50");
        assertThat(worse.exit()).isEqualTo(1);
        assertThat(ran(folder, "experiment compare b a --ignore timeout").exit())
                .isZero();
    }

    @Test
    @Tag("medium")
    void shared_random_numbers_show_a_difference_that_independent_ones_miss() throws IOException {
        for (String numbers : List.of("shared", "independent")) {
            cell(LOSSY + " --set rules=default --set random-numbers=" + numbers
                    + " --set timeout=1s --set repetitions=50 --out a" + numbers);
            cell(LOSSY + " --set rules=default --set random-numbers=" + numbers
                    + " --set timeout=1100ms --set repetitions=50 --out b" + numbers);
        }

        assertThat(ran(folder, "experiment compare ashared bshared --ignore timeout")
                        .out())
                .contains("higher mean", "in pairs");
        assertThat(ran(folder, "experiment compare aindependent bindependent --ignore timeout")
                        .out())
                .contains("COMPARED")
                .doesNotContain("higher mean", "in pairs");
    }

    @Test
    void an_instance_that_hangs_stays_in_the_tail_with_those_behind_it() throws IOException {
        JsonNode cell = cell(STEADY + " --set partition=p0|p1|p2@121ms --set limit=879ms");

        assertThat(cell.at("/instance_latency_ns/undecided").asInt()).isEqualTo(8);
        assertThat(millis(cell, "p50/estimate")).isEqualTo(20);
        assertThat(millis(cell, "p90/estimate")).isInfinite();
        assertThat(millis(cell, "mean/estimate")).isInfinite();
        assertThat(millis(cell, "mean_at_least")).isEqualTo(100);
        assertThat(cell.at("/decisions_per_s/estimate").asDouble()).isEqualTo(6);
    }

    @Tag("medium")
    @Test
    void a_warm_up_is_left_out_by_count_or_by_time() throws IOException {
        JsonNode cells = json("experiment" + STEADY + " --set crash=p0 --set warm-up=none,1,1s,10")
                .at("/experiment/cells");

        assertThat(millis(cells.get(0), "max")).isGreaterThan(1000);
        for (JsonNode warm : List.of(cells.get(1), cells.get(2), cells.get(3))) {
            assertThat(warm.at("/instance_latency_ns/count").asInt()).isEqualTo(20);
            assertThat(millis(warm, "max")).isEqualTo(20);
            assertThat(warm.at("/decisions_per_s/estimate").asDouble()).isEqualTo(50);
            assertThat(warm.at("/decided_fraction/estimate").asDouble()).isEqualTo(1);
        }
        assertThat(cells.at("/3/instances").asInt()).isEqualTo(40);
        assertThat(ran(folder, "experiment" + STEADY + " --set warm-up=10 --set warm-up-rule=within")
                        .err())
                .contains("removed in 0.10.0; leave warm-up-rule out");
    }

    @Test
    @Tag("medium")
    void the_stopping_rule_sees_the_tail() throws IOException {
        String study = LOSSY + " --set rules=default --set timeout=5s --set repetitions=30";
        Files.writeString(folder.resolve("median.yaml"), "until: p50 within 5%\n");
        Files.writeString(folder.resolve("mean.yaml"), "until: mean within 5%\n");

        assertThat(cell(" median.yaml" + study).get("runs").asInt()).isEqualTo(20);
        assertThat(cell(" mean.yaml" + study).get("runs").asInt()).isEqualTo(30);
    }

    @Test
    @Tag("medium")
    void shards_of_real_time_runs_carry_histograms_and_rows() throws IOException {
        ShardFixtures.shards(
                folder,
                "experiment" + STEADY
                        + " --set engine=akka --set delay=none --set limit=10m --set warm-up=3 --set rows=instances --out o",
                2);

        assertThat(json("merge o")
                        .at("/experiment/cells/0/instance_latency_ns/count")
                        .asInt())
                .isEqualTo(20);
        assertThat(Files.readAllLines(folder.resolve("o/instances.csv")))
                .hasSize(27)
                .filteredOn(row -> row.endsWith(",1"))
                .hasSize(6);
    }

    @Test
    void frozen_histograms_and_rows_merge_and_compare() throws IOException {
        Path frozen = RELEASES.resolve("0.5.0/shards/histograms");

        Ran merged = Ran.in(folder, "merge", frozen.toString(), "--out", "o");
        Ran compared = Ran.in(folder, "experiment", "compare", frozen.toString(), "o", "--format", "json");

        // setting 0 is simulated, and shards keep only the rows of runs in real time
        assertThat(merged.out()).contains("undecided: shards keep no rows of simulated runs");
        assertThat(merged.exit()).isEqualTo(2);
        assertThat(Files.readAllLines(folder.resolve("o/instances.csv")))
                .hasSize(21)
                .isEqualTo(Files.readAllLines(frozen.resolve("instances.csv")).stream()
                        .filter(row -> !row.startsWith("0,"))
                        .toList());
        JsonNode both = new ObjectMapper().readTree(compared.out());
        assertThat(both.findValues("first_instance_latency_ns"))
                .isEqualTo(both.findValues("second_instance_latency_ns"))
                .extracting(it -> it.get("count").asInt())
                .containsExactly(16, 16);
    }

    private Ran merged(String study) throws IOException {
        Path frozen = RELEASES.resolve(study);
        Ran merged = Ran.in(folder, "merge", frozen.toString(), "--out", "o");
        assertThat(merged.exit()).as(merged.both()).isZero();
        assertThat(folder.resolve("o/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
        return merged;
    }

    @Test
    @Tag("medium")
    void runs_without_histograms_say_so_and_compare_by_throughput() throws IOException {
        String study = LOSSY + " --set instances=20 --set repetitions=30";
        cell(study + " --set rules=default --set timeout=5s --set catch-up=first --out slow");

        assertThat(merged("0.4.0/shards/medians").out())
                .contains("have no histograms")
                .doesNotContain("p99");
        assertThat(folder.resolve("o/report.html")).content().contains("have no histograms");
        ran(folder, "experiment o/repeat/study.yaml --set rules=0.5 --set warm-up=none --out o");
        assertThat(ran(folder, "experiment compare o slow --ignore timeout --ignore rules --ignore catch-up")
                        .out())
                .contains("lower throughput", "the runs of o are from before 0.5.0");
    }

    @Tag("medium")
    @Test
    void a_search_runs_for_each_other_setting_and_does_not_depend_on_threads() throws IOException {
        String command = "experiment tune" + STEADY
                + " --set instances=1 --set close=timeout-only --set limit=1s --set delay=5ms,10ms --over timeout=4ms..100ms --threads ";

        JsonNode found = json(command + 1);

        // a round takes its timeout, which must cover a message
        List<Double> winners = found.findValuesAsText("winner").stream()
                .map(text -> Double.valueOf(text.replace("ms", "")))
                .toList();
        assertThat(winners.get(0)).isBetween(5.0, 5.25);
        assertThat(winners.get(1)).isBetween(10.0, 10.5);
        assertThat(found.get("exit").asInt()).isZero();
        assertThat(json(command + 3)).isEqualTo(found);
    }

    @Tag("medium")
    @Test
    void a_search_has_no_winner_if_nothing_decides_or_a_claim_is_false() throws IOException {
        String command = "experiment tune" + STEADY + " --set limit=20ms --over timeout=1ms..2ms";

        Ran never = ran(folder, command + " --runs 2000");
        Ran wrong = ran(folder, command + " --set protocol=FloodMin --set synchrony=acknowledged");

        assertThat(never.out()).contains("no winner: no value finished 99 %", " runs=34 ");
        assertThat(wrong.out()).contains("REFUTED", "no winner: a claim was false at 1ms");
        assertThat(List.of(never.exit(), wrong.exit())).containsExactly(2, 1);
    }

    private void refused(String options, String message) throws IOException {
        assertThat(ran(folder, "experiment tune" + STEADY + " " + options).err())
                .isEqualTo("error: " + message + "\n");
    }

    @Test
    void a_search_refuses_bad_input() throws IOException {
        refused("", "timeout is [5s], which spans no range; name one, as in --over timeout=10ms..1s");
        refused(
                "--over timeout=1..2s",
                "--over timeout=1..2s: only one end is a time; give both a unit, as in 10ms..1s");
        refused("--over n=5..3", "--over n=5..3: 5 is not below 3; write the lower end first");
        refused("--over n=3..5 --runs 9", "--runs 9 is too few for a search; give at least 200");
        refused(
                "--goal p100",
                "--goal 'p100' is neither mean nor a quantile such as p50 or p99.9, nor gap, nor a measure such as measure:timed-out");
    }

    @Test
    @Tag("heavy")
    void a_search_comes_within_five_percent_of_a_grid_of_100_with_a_fifth_of_its_runs() throws IOException {
        String study = LOSSY + " --set repetitions=100 --set random-numbers=shared --set rules=default";
        String grid = IntStream.range(0, 100)
                .mapToObj(i -> Math.round(12_000 * Math.pow(5000 / 12.0, i / 99.0)) + "us")
                .collect(Collectors.joining(","));
        List<JsonNode> cells =
                json("experiment" + study + " --set timeout=" + grid).findParents("instance_latency_ns");

        for (String goal : List.of("mean", "p99")) {
            JsonNode found = json("experiment tune" + study + " --over timeout=12ms..5s --goal " + goal);
            JsonNode winner = cell(study + " --out " + goal + " --set timeout="
                    + found.findValue("winner").asText());

            double best = cells.stream()
                    .mapToDouble(it -> millis(it, goal + "/estimate"))
                    .min()
                    .orElseThrow();

            assertThat(found.at("/result/runs").asInt()).isLessThanOrEqualTo(2000);
            assertThat(millis(winner, goal + "/estimate")).isLessThan(1.05 * best);
        }
    }

    @Tag("medium")
    @Test
    void shards_with_misread_delay_files_merge_and_compare_but_a_new_study_says_what_to_do() throws IOException {
        for (String file : List.of("mixed.csv", "pings.txt", "upper.csv", "units.csv")) {
            Files.copy(RELEASES.resolve("0.5.0/shards/misread/" + file), folder.resolve(file));
        }

        assertThat(merged("0.5.0/shards/misread").err()).doesNotContain("read ");
        assertThat(folder.resolve("o/report.html")).content().contains("mixed.csv");
        assertThat(ran(folder, "experiment compare o o").out()).contains("settings=4 regressions=0");
        assertThat(ran(folder, "experiment" + STEADY + " --set delay=measured(mixed.csv,ms)")
                        .err())
                .contains("add the option 'metric NAME'");
    }
}
