package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.run.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentTest {
    @TempDir
    Path folder;

    private static String[] quick(String... more) {
        return Stream.concat(
                        Stream.of(
                                "experiment",
                                "--set",
                                "protocol=LastVoting",
                                "--set",
                                "repetitions=8",
                                "--set=rules=default",
                                "--set=warm-up=none"),
                        Stream.of(more))
                .toArray(String[]::new);
    }

    @Test
    void an_experiment_leaves_its_runs_a_summary_and_a_page() throws IOException {
        Ran ran = Ran.in(folder, quick("--set", "n=3,4", "--set", "loss=0.1", "--out", "out"));

        assertThat(ran.err()).isEmpty();
        assertThat(ran.exit()).isZero();
        assertThat(ran.out())
                .contains("SAMPLED 16 runs of 2 settings   experiment", "report:  out")
                .endsWith("RESULT runs=16 settings=2 instances=16 decided=16 undecided=0 refuted=0\n");
        assertThat(Files.readAllLines(folder.resolve("out/runs.csv"))).hasSize(17);
        assertThat(folder.resolve("out/report.html")).exists();
        assertThat(folder.resolve("out/plots/main.svg")).exists();
    }

    @Test
    void the_summary_has_the_form_that_its_schema_says() throws IOException {
        JsonSchema schema = JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012)
                .getSchema(Files.readString(Repository.root().resolve("docs/formats/experiment.schema.json")));

        Ran json = Ran.in(
                folder, quick("--set", "crash=none,p0 + p1", "--set", "limit=1s", "--out", "out", "--format", "json"));

        String summary = Files.readString(folder.resolve("out/summary.json"));
        assertThat(json.out()).isEqualTo(summary);
        assertThat(json.exit()).isEqualTo(2);
        assertThat(schema.validate(summary, InputFormat.JSON)).isEmpty();
        assertThat(schema.validate(summary.replace("\"runs\"", "\"runes\""), InputFormat.JSON))
                .isNotEmpty();
        assertThat(new ObjectMapper()
                        .readTree(summary)
                        .at("/experiment/environment/content of LastVoting")
                        .asText())
                .matches("[0-9a-f]{64}");
        var cells = new ObjectMapper().readTree(summary).at("/experiment/cells");
        assertThat(cells.at("/0/latency_ns/p50/estimate").asDouble()).isEqualTo(20e6);
        assertThat(cells.at("/1/latency_ns/p50/estimate").isNull()).isTrue();
    }

    @Test
    void the_document_of_the_form_names_every_key_and_column() throws IOException {
        String document = Files.readString(Repository.root().resolve("docs/formats/experiment.md"));

        assertThat(Key.words()).allSatisfy(word -> assertThat(document).contains("`" + word + "`"));
        assertThat(Metric.values())
                .allSatisfy(metric ->
                        assertThat(document).contains("| `" + metric.column() + "` | " + metric.meaning() + " |"));
    }

    @Tag("medium")
    @Test
    void every_experiment_that_comes_along_can_be_read() throws IOException {
        try (Stream<Path> files = Files.list(Repository.root().resolve("docs/examples/experiments"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".yaml")))
                    .hasSizeGreaterThan(5)
                    .allSatisfy(file -> {
                        // one bad value besides: what is wrong is said, and it is only that
                        Ran ran = Ran.in(folder, "experiment", file.toString(), "--set", "seed=none");
                        assertThat(ran.exit()).isEqualTo(3);
                        assertThat(ran.err())
                                .isEqualTo("error: --set: seed: 'none' is not understood; expected a whole number of 64"
                                        + " bits\n");
                    });
        }
    }

    @Test
    void what_is_undecided_is_no_success_unless_that_much_of_it_is_allowed() {
        String[] half = quick("--set", "crash=none,p0 + p1", "--set", "limit=1s");

        Ran none = Ran.in(folder, half);
        Ran some = Ran.in(folder, with(half, "--undecided", "99.9%"));
        Ran all = Ran.in(folder, with(half, "--undecided", "100%"));
        Ran nothing = Ran.in(
                folder, quick("--set", "crash=p0 + p1", "--set", "limit=1s", "--undecided", "100%", "--out", "b"));

        assertThat(none.exit()).isEqualTo(2);
        assertThat(none.out())
                .contains("  undecided: 8 of 16 instances reached the limit; --undecided allows 0 %, which is"
                        + " exceeded in 1 setting\n")
                .endsWith("RESULT runs=16 settings=2 instances=16 decided=8 undecided=8 refuted=0\n");
        assertThat(some.exit()).isEqualTo(2);
        assertThat(all.exit()).isZero();
        assertThat(nothing.exit()).isEqualTo(2);
        assertThat(nothing.out()).contains("  undecided: nothing was decided before the limit\n");
    }

    private static String[] with(String[] command, String... more) {
        return Stream.concat(Stream.of(command), Stream.of(more)).toArray(String[]::new);
    }

    @Test
    void a_comparison_fails_where_less_is_decided_and_says_nothing_that_is_no_number() {
        Ran.in(folder, quick("--out", "a"));
        Ran.in(folder, quick("--set", "crash=p0 + p1", "--set", "limit=1s", "--out", "b"));

        Ran less = Ran.in(folder, "experiment", "compare", "a", "b", "--ignore", "crash", "--ignore", "limit");
        Ran none = Ran.in(folder, "experiment", "compare", "b", "b");
        Ran json = Ran.in(folder, "experiment", "compare", "b", "b", "--format", "json");

        assertThat(less.exit()).isEqualTo(1);
        assertThat(less.out())
                .contains("slower  all   median run 20 ms -> undecided   ratio -, shift -, delta 1.00, p 0.00")
                .contains("\n          less is decided: 100 % -> 0 %\n")
                .endsWith("RESULT settings=1 regressions=1 only_first=0 only_second=0 undecided=0\n");
        assertThat(none.exit()).isEqualTo(2);
        assertThat(none.out()).contains("  note: the second decided nothing, so there are no latencies to compare\n");
        assertThat(less.out() + none.out() + json.out()).doesNotContain("NaN", "Infinity");
        assertThat(json.out()).contains("\"ratio\" : null", "\"worse\" : [ ]");
    }

    @Tag("medium")
    @Test
    void crashes_that_leave_a_quarter_undecided_are_a_regression_though_the_median_is_the_same() {
        String[] calm = quick("--set", "timeout=20ms", "--set", "limit=2s", "--set", "repetitions=100");
        Ran.in(folder, with(calm, "--out", "a"));

        Ran crashes = Ran.in(folder, with(calm, "--set", "crash=random(every 50ms, lasting 1s)", "--out", "b"));
        Ran compared = Ran.in(folder, "experiment", "compare", "a", "b", "--ignore", "crash");

        assertThat(crashes.exit()).isEqualTo(2);
        assertThat(compared.exit()).isEqualTo(1);
        assertThat(compared.out())
                .contains("  slower  all   median run 20 ms -> 20 ms ", "\n          less is decided: 100 % -> 76 %\n");
    }

    @Tag("medium")
    @Test
    void quantiles_with_too_few_instances_are_marked() throws IOException {
        Ran few = Ran.in(folder, quick("--set", "repetitions=2", "--out", "few"));
        Ran many = Ran.in(folder, quick("--set", "repetitions=6", "--set", "instances=100", "--out", "many"));

        assertThat(few.out())
                .contains("  runs  decided  latency mean [95 %], ms  p50  p90  p99  p99.9  max  median rounds ")
                .contains("  2     100 %    20 [20, 20]              20*  20*  20*  20*    20   4 ");
        assertThat(many.out())
                .contains("  6     100 %    20 [20, 20]              20   20   20*  20*    20   20           4 ");

        assertThat(few.out() + Files.readString(folder.resolve("few/report.html")))
                .doesNotContain("inf", "∞");
    }

    @Test
    void the_page_says_in_words_that_no_good_phase_began() throws IOException {
        Ran.in(folder, quick("--set", "crash=p0 + p1", "--set", "limit=1s", "--out", "out"));

        assertThat(folder.resolve("out/report.html")).content().contains("none in the median instance");
    }

    @Test
    void a_comparison_needs_as_many_runs_as_a_ranking() {
        for (int runs = 1; runs <= 3; runs++) {
            Study study =
                    Study.in(folder, "protocol=LastVoting", "n=3", "rules=plain", "timeout=1s", "repetitions=" + runs);
            study.with("delay=5ms").run("--out", "a" + runs);
            study.with("delay=8ms").run("--out", "b" + runs);

            Ran ranked = study.with("delay=5ms,8ms").run("--out", "both" + runs);
            Ran compared = Ran.in(folder, "experiment", "compare", "a" + runs, "b" + runs, "--ignore", "delay");

            assertThat(ranked.out())
                    .contains(runs == 1 ? "cannot tell which of delay=5ms, 8ms" : "delay=5ms; worse: 8ms");
            assertThat(compared.out())
                    .contains(runs == 1 ? "cannot tell: ratio of mean 1.600" : "worse: ratio of mean 1.600");
            assertThat(compared.exit()).isEqualTo(runs == 1 ? 2 : 1);
        }
    }

    @Test
    void a_comparison_is_undecided_where_a_setting_of_the_first_was_not_run_again() {
        Ran.in(folder, quick("--set", "timeout=20ms,40ms", "--set", "rules=plain", "--out", "a"));
        Ran.in(folder, quick("--set", "timeout=20ms", "--set", "rules=plain", "--out", "b"));

        Ran less = Ran.in(folder, "experiment", "compare", "a", "b");
        Ran more = Ran.in(folder, "experiment", "compare", "b", "a");

        assertThat(less.exit()).isEqualTo(2);
        assertThat(less.out())
                .contains(
                        "  note: 1 setting of the first, which the second does not have, could not be compared; run it"
                                + " there, too, or leave it out of the first\n")
                .endsWith("RESULT settings=1 regressions=0 only_first=1 only_second=0 undecided=0\n");
        assertThat(more.exit()).isZero();
    }

    @Test
    void a_false_claim_is_refuted_by_a_run_that_replays() {
        Ran ran = Ran.in(
                folder,
                "experiment",
                "--set",
                "protocol=FloodMin(f=1)",
                "--set",
                "loss=0.4",
                "--set",
                "timeout=10ms",
                "--set",
                "synchrony=acknowledged",
                "--set",
                "repetitions=30");

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(ran.out())
                .startsWith("REFUTED  FloodMin.")
                .contains("the claims do not apply to such a run")
                .contains("replay:  ./earshot replay ");
        String file = ran.out()
                .lines()
                .filter(line -> line.contains("replay:"))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*replay ", "");
        assertThat(Ran.in(folder, "replay", file).exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void a_synchronous_protocol_that_fails_on_akka_since_messages_are_late_says_so() {
        Ran ran = Ran.in(
                folder,
                "experiment",
                "--set",
                "protocol=FloodMin(f=0)",
                "--set",
                "delay=50s",
                "--set",
                "timeout=1ms",
                "--set",
                "synchrony=acknowledged",
                "--set",
                "repetitions=1",
                "--set",
                "engine=akka");

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(ran.out()).contains("  late:    a sender had crashed, or its message was lost or missed");
    }

    @Tag("medium")
    @Test
    void a_comparison_says_which_runs_had_false_claims() {
        String[] synchronous = {
            "experiment",
            "--set",
            "protocol=FloodMin(f=1)",
            "--set",
            "synchrony=acknowledged",
            "--set",
            "timeout=10ms",
            "--set=rules=default",
            "--set=warm-up=none"
        };
        Ran.in(folder, with(synchronous, "--out", "a"));
        Ran.in(folder, with(synchronous, "--set", "loss=0.4", "--out", "b"));

        Ran ran = Ran.in(folder, "experiment", "compare", "a", "b", "--ignore", "loss");

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(ran.out())
                .contains("\n          more is refuted: 0 of 20 runs -> ")
                .contains("  note: claims were false in the runs of b/runs.csv that have more than 0 in the column"
                        + " broken\n");
    }

    @Test
    void all_that_is_wrong_is_said_with_a_line_each() {
        Ran ran = Ran.in(folder, quick("--set", "n=0", "--set", "colour=red"));

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err().lines())
                .hasSize(2)
                .anyMatch(
                        line -> line.startsWith("error: --set: n: expected a whole number of at least 1, but got '0'"))
                .anyMatch(line -> line.startsWith("error: --set: unknown key 'colour'; "));
        assertThat(Ran.in(folder, "experiment").err())
                .isEqualTo("error: no study is given; name a file, or give settings such as --set"
                        + " protocol=LastVoting; see earshot experiment --help\n");
        assertThat(Ran.in(folder, "experiment", "none.yaml").err()).startsWith("error: none.yaml cannot be read");
        assertThat(Ran.in(folder, quick("--set", "n")).err())
                .isEqualTo("error: --set n is not KEY=VALUES, as in --set n=3,5\n");
    }

    @Test
    void a_comparison_fails_where_the_second_is_slower() {
        Ran.in(folder, quick("--out", "a"));
        Ran.in(folder, quick("--set", "delay=8ms", "--out", "b"));

        Ran worse = Ran.in(folder, "experiment", "compare", "a", "b", "--ignore", "delay");
        assertThat(worse.exit()).isEqualTo(1);
        assertThat(worse.out())
                .contains("slower  all   median run 20 ms -> 32 ms   ratio 1.600, shift 12 ms, delta 1.00, p 0.00")
                .contains("slower: median over runs 20 ms -> median over runs 32 ms\n")
                .endsWith("RESULT settings=1 regressions=1 only_first=0 only_second=0 undecided=0\n");
        assertThat(Ran.in(folder, "experiment", "compare", "b", "a", "--ignore", "delay")
                        .exit())
                .isZero();
        assertThat(Ran.in(folder, "experiment", "compare", "a", "b", "--ignore", "delay", "--threshold", "70%")
                        .exit())
                .isZero();
        assertThat(Ran.in(folder, "experiment", "compare", "a", "b").err())
                .isEqualTo("error: the two folders have no setting in common; keys that may differ are named with"
                        + " --ignore delay\n");
    }
}
