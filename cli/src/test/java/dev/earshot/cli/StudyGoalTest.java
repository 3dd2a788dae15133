package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever ranks settings has named what it measures, and judges by the goal of the study. */
@NullMarked
@Tag("medium")
class StudyGoalTest {
    private static final String MISTAKES = "mistakes per heartbeat";

    private final Path folder;

    StudyGoalTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Study lastVoting() {
        return Study.in(folder, "protocol=LastVoting", "repetitions=8");
    }

    private Study heartbeats() {
        Path source = Repository.root().resolve("docs/examples/experiments/published/Heartbeat.java");
        return Study.in(folder, "protocol=" + source, "n=2", "timeout=100ms", "load=every(1s)", "catch-up=never")
                .with("rules=plain + quiet", "monitor=1%", "goal=measure:" + MISTAKES);
    }

    private Ran compare(String key) {
        return Ran.in(folder, "experiment", "compare", "a", "b", "--ignore", key);
    }

    @Test
    void a_ranking_of_protocols_names_its_rules_and_its_warm_up() {
        Ran ran = lastVoting().with("protocol=LastVoting,Paxos").run("--out", "e");

        assertThat(ran.err()).contains("names no rules", "no warm-up is named");
        assertExit(3, ran);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rules=default",
                "rules=plain + memory",
                "rules=0.8",
                "suspect-after=1s",
                "first-coordinator=last"
            })
    void a_ranking_names_its_warm_up_if_anything_can_learn(String key) {
        Study study = lastVoting().with("rules=plain", "timeout=30ms,200ms", key);

        assertThat(study.run("--out", "e").err())
                .isEqualTo(
                        "error: the study ranks settings whose rules, timeouts, suspicions or leader can adapt during a run,"
                                + " and no warm-up is named; add a line such as 'warm-up: 3s' to measure a group that has"
                                + " settled, or 'warm-up: none' to measure its cold start\n");
        assertExit(3, study.run("tune", "--over", "timeout=20ms..500ms"));
        assertThat(study.with("crash=p0@1s").run("--out", "e").err()).contains("a time well below 1s");
    }

    @Test
    void a_policy_that_keeps_state_can_learn_although_it_is_told_nothing() throws IOException {
        String policy = """
                import dev.earshot.runtime.policy.*;
                public record %s(long most) implements TimeoutPolicy {
                    public Timeouts forProcess(int n, int rounds) {
                        int[] seen = {0};
                        return (kind, expired) -> most * 1_000_000 * (1 + %s);
                    }
                }
                """;
        Files.writeString(folder.resolve("Keeps.java"), policy.formatted("Keeps", "(seen[0] += expired)"));
        Files.writeString(folder.resolve("Forgets.java"), policy.formatted("Forgets", "expired"));
        Study study = lastVoting().with("rules=plain", "sources=Keeps.java,Forgets.java");

        assertExit(3, study.with("timeout=50ms,class:Keeps(20)").run("--out", "e"));
        assertExit(0, study.with("timeout=50ms,class:Forgets(20)").run("--out", "e"));
    }

    static List<Path> studiesThatComeAlong() throws IOException {
        try (Stream<Path> docs = Files.walk(Repository.root().resolve("docs"));
                Stream<Path> benchmarks = Files.walk(Repository.root().resolve("benchmarks/studies"))) {
            Stream<Path> files = Stream.concat(docs, benchmarks);
            List<Path> studies = new ArrayList<>();
            for (Path file : files.filter(it -> it.toString().endsWith(".yaml")).toList()) {
                // the reader of the manual writes the algorithm of quorums.yaml
                if (Files.readString(file).contains("\nprotocol:") && !file.endsWith("quorums.yaml")) {
                    studies.add(file);
                }
            }
            return studies;
        }
    }

    /** The last of many shards gets the checks, and no run. */
    @ParameterizedTest
    @MethodSource("studiesThatComeAlong")
    void a_study_that_comes_along_passes_the_checks(Path file) throws IOException {
        Study study = new Study(folder, List.of("repetitions=1"));
        Matcher protocol = Pattern.compile("\nprotocol:[\\s-]*(\\w+)").matcher(Files.readString(file));
        if (protocol.find()
                && Files.exists(file.resolveSibling(protocol.group(1) + ".java"))
                && !Files.readString(file).contains("sources:")) {
            study = study.with("sources=" + file.resolveSibling(protocol.group(1) + ".java"));
        }

        assertExit(0, study.run(file.toString(), "--shard=999/1000", "--out=e"));
    }

    @Test
    void the_default_timeout_needs_no_warm_up_however_it_is_written() {
        assertExit(0, lastVoting().with("timeout=elastic(100ms, 2, 2s)").run("--out", "e"));
    }

    @Test
    void a_comparison_of_different_settings_is_a_ranking() {
        Study study = lastVoting().with("rules=default");
        study.run("--out", "a");
        study.with("n=5").run("--out", "b");

        assertThat(compare("n").err())
                .isEqualTo("error: the studies differ in n, so they are ranked, and that in a names no warm-up; to"
                        + " compare its runs as they are, add 'warm-up: none' to it, and run it again\n");
        assertExit(0, Ran.in(folder, "experiment", "compare", "a", "a"));
        study.with("warm-up=none").run("--out", "a");
        study.with("warm-up=none", "n=5").run("--out", "b");
        assertExit(0, compare("n"));
    }

    @Test
    void a_stored_study_that_lacks_a_key_shows_its_figures_and_no_winner() {
        Study study = lastVoting().with("delay=5ms,10ms");
        assertThat(study.with("rules=default", "warm-up=none").run("--out", "e").out())
                .contains("lowest mean latency: delay=5ms");

        assertThat(study.run("--out", "e").out())
                .contains("lowest mean latency: cannot tell, since the study names no rules and no warm-up\n")
                .contains("add 'rules: default@0.11' and 'warm-up: none' to the study", "RESULT runs=16 ");
        assertExit(3, study.with("repetitions=9").run("--out", "e"));
    }

    @Test
    void a_comparison_judges_by_the_goal_of_its_studies() {
        Study study = heartbeats().with("delay=exponential(0ms, mean 20ms)", "instances=300", "repetitions=8");
        study.run("--out", "a");
        study.with("timeout=20ms").run("--out", "b");

        assertThat(compare("timeout").out()).contains("worse: ratio of measure:" + MISTAKES);
        assertExit(1, compare("timeout"));

        study.with("timeout=20ms", "goal=mean").run("--out", "b");
        assertThat(compare("timeout").err())
                .isEqualTo("error: the goal of a is measure:" + MISTAKES + ", and that of b is mean; give both studies"
                        + " one goal, or choose one with --goal\n");
        assertExit(0, Ran.in(folder, "experiment", "compare", "a", "b", "--ignore=timeout", "--goal=mean"));
    }

    @Test
    void any_quantile_can_be_that_goal() {
        Study study = lastVoting().with("rules=plain", "timeout=1s", "instances=50", "goal=p95");
        study.run("--out", "a");
        study.with("delay=10ms").run("--out", "b");

        assertThat(compare("delay").out()).contains("worse: ratio of p95 2.0");
        assertExit(1, compare("delay"));
    }

    @Test
    void a_measure_and_a_quantile_allow_for_a_burst_that_no_run_had() throws IOException {
        Study study = heartbeats()
                .with("delay=10ms", "loss=0.004,bursts(0.02, length 5000)", "instances=400", "repetitions=5");

        JsonNode bursts = study.cells().get(1);

        JsonNode mistakes = bursts.required("measures").required(MISTAKES);
        assertThat(mistakes.required("estimate").asDouble()).isZero();
        assertThat(mistakes.required("high").asDouble()).isGreaterThan(0.02);
        assertThat(bursts.requiredAt("/instance_latency_ns/p99/high").isNull()).isTrue();
        assertThat(study.run("--out", "e").out()).contains(MISTAKES + ": cannot tell which of loss=");
    }

    @Test
    void rows_have_the_traits_of_a_delay_whatever_its_file_is_called() throws IOException {
        Files.writeString(folder.resolve("sigma-trace.csv"), "0,4\n4,0\n");
        lastVoting()
                .with("n=2", "rules=plain", "timeout=backoff(20ms, 2, 1s)", "repetitions=1")
                .with("delay=lan,matrix(sigma-trace.csv, ms, one way)")
                .run("--out", "e");

        List<String> rows = Files.readAllLines(folder.resolve("e/runs.csv"));
        assertThat(rows.get(1)).endsWith(",s1 nothing 20000000 long_tail");
        assertThat(rows.get(2)).endsWith(",s1 nothing 20000000 matrix");
    }
}
