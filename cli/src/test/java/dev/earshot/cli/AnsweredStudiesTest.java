package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A study that exits with 0 has answered the question that was asked. */
@NullMarked
@Tag("medium")
class AnsweredStudiesTest {
    private static final String NO_RULES =
            "error: the study ranks settings, which the runtime may help unequally, and names no rules; add"
                    + " 'rules: plain' to measure the rounds alone, or 'rules: default' for a deployed group\n";
    private static final String NO_WARM_UP = " learns anew in each run, and no warm-up is named; add a line such as"
            + " 'warm-up: 3s' to measure a group that has settled, or 'warm-up: none' to measure its cold start\n";
    private static final Path GOLDEN = Repository.root().resolve("cli/src/test/golden");

    private final Path folder;

    AnsweredStudiesTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private Study lastVoting() {
        return Study.in(folder, "protocol=LastVoting", "repetitions=2");
    }

    private Study plain() {
        return lastVoting().with("rules=plain", "timeout=200ms");
    }

    private Ran compare(String first, String second) {
        return Ran.in(folder, "experiment", "compare", first, second, "--ignore", "timeout");
    }

    private Ran simulate(String options) {
        return Ran.in(folder, ("simulate LastVoting --n 3 " + options).split(" ", -1));
    }

    @Test
    void a_timeout_that_hangs_after_more_than_the_limit_does_not_win() throws IOException {
        Study study = plain().with("delay=100ms", "change-at=90s", "later-delay=300ms", "instances=400")
                .with("timeout=250ms,1s", "monitor=1%");

        assertThat(Study.mean(study.cells().get(1))).isEqualTo(750);
        assertThat(study.run("--out", "e").out())
                .contains("lowest mean latency: timeout=1s; too few runs finish: 250ms");
    }

    @Test
    void a_counted_warm_up_that_may_hide_a_fault_is_refused() {
        Study study = plain().with("partition=p0 | p1 | p2@3s..4s", "duration=5s");

        assertThat(study.with("warm-up=20").run("--out", "e").err()).contains("give 'warm-up' as a time below 3s");
        StillSource.assertExit(0, study.with("warm-up=1s").run("--out", "e"));
    }

    @Test
    void a_study_that_may_not_reach_the_end_of_its_trace_is_refused() throws IOException {
        Files.writeString(folder.resolve("t.csv"), "one_way_ms\n5\n5\n90\n90\n");
        Study study = plain().with("delay=trace(t.csv, ms, every 1s)");

        assertThat(study.with("instances=20").run("--out", "e").err()).contains("t.csv changes until 2s");
        StillSource.assertExit(0, study.with("duration=4s").run("--out", "e"));
    }

    @Test
    void an_outage_does_not_use_up_the_limit_of_a_search() {
        Ran search = plain().with("delay=115ms", "partition=p0 | p1 | p2@0s..46s", "instances=20")
                .with("goal=p50")
                .run("tune", "--over", "timeout=backoff(185ms..300ms, 2, 10min)", "--within", "50%", "--runs", "200");

        assertThat(search.out())
                .containsPattern("backoff.236ms, 2, 10min.( leads|, p50 460)")
                .doesNotContain("left out");
    }

    @Test
    void recurring_faults_go_on_beyond_the_limit() throws IOException {
        Study study = plain().with("crash=restarts(p0, up 1s, down 1s)", "journal=0ms", "instances=1000");

        double mean = Study.mean(study.with("limit=20min").cells().get(0));
        JsonNode briefly = new Study(Files.createDirectory(folder.resolve("brief")), study.keys())
                .with("limit=2s")
                .cells()
                .get(0);

        assertThat(mean).isGreaterThan(30);
        assertThat(Study.mean(briefly)).isEqualTo(mean);
    }

    @Test
    void a_warm_up_may_be_longer_than_the_limit() {
        assertExit(0, plain().with("warm-up=2s", "limit=1s").run("--out", "e"));
    }

    @Test
    void a_simulation_waits_for_the_end_of_an_outage() {
        assertExit(0, simulate("--partition p0|p1|p2@0s..100s"));
        assertExit(2, simulate("--partition p0|p1|p2"));
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"akka", "processes"})
    void in_real_time_a_run_outlasts_its_limit_and_keeps_its_recurring_faults(String engine) throws IOException {
        JsonNode cell = plain().with("engine=" + engine, "repetitions=1", "timeout=2s", "limit=5s", "instances=70")
                .with("delay=25ms", "change-at=alternating(3s, 3s)", "later-delay=50ms")
                .cells()
                .get(0);

        assertThat(cell.get("decided").asInt()).isEqualTo(70);
        assertThat(Study.mean(cell)).isGreaterThan(100);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            change-at=1s                               ; change-at: 1s                        ; 1s
            change-at=uniform(0s, 100s)                ; change-at: uniform(0s, 100s)         ; 100s
            change-at=alternating(1s, 1s)              ; change-at: alternating(1s, 1s)       ; 1s
            crash=p2@10ms + p0@1s                      ; crash: p0@1s                         ; 1s
            load=sequential + window(2)@10ms..9s       ; load: window(2)@10ms..9s             ; 9s
            crash=restarts(p2, up 1s, down 1s)         ; crash: restarts(p2, up 1s, down 1s)  ; 1s
            pause=random(every 100s, lasting 1s)       ; pause: random(every 100s, lasting 1s); 100s
            partition=p0 | p1 p2@1s                    ; partition: p0 | p1 p2@1s             ; 1s
            load=sequential + window(2)@0.1s + window(3)@1s ; load: window(3)@1s              ; 1s
            """)
    void a_time_that_no_run_reaches_leaves_the_study_undecided(String key, String value, String time) {
        Ran ran = plain().with("timeout=15ms,200ms", "instances=20", key).run("--out", "e");

        assertThat(ran.out())
                .contains("lowest mean latency: cannot tell, since timeout=15ms, 200ms ended too early for '" + value)
                .contains("  undecided: the study ended too early for '" + value + "'; a run must last longer than "
                        + time + ", so give such a duration in place of instances\n");
        assertThat(folder.resolve("e/report.html")).content().contains("No setting is ranked, since");
        assertExit(2, ran);
    }

    @Test
    void a_step_may_end_with_the_duration_and_an_outage_later_but_no_fault_may_begin_then() {
        Study study = plain().with("duration=2s");

        assertExit(
                0,
                study.with("crash=p2@1s..9s", "load=sequential + window(2)@1s..2s")
                        .run("--out", "ends"));
        assertExit(2, study.with("crash=p2@2s").run("--out", "begins"));
    }

    @Test
    void a_fast_setting_does_not_win_by_ending_before_the_change_that_would_hang_it() {
        Study study = plain().with("crash=p0", "change-at=3s", "later-delay=80ms", "instances=20", "repetitions=8");

        Ran ran = study.with("timeout=15ms,200ms").run("--out", "e");
        Ran search = study.run("tune", "--over", "timeout=15ms..200ms");
        study.run("--out", "slow");
        study.with("timeout=15ms").run("--out", "fast");

        assertThat(ran.out()).contains("cannot tell, since timeout=15ms ended too early for 'change-at: 3s'");
        assertThat(search.out())
                .containsPattern("no winner: the runs of 15ms to .* ended too early for 'change-at: 3s'");
        assertThat(compare("slow", "fast").out()).contains("the second ended too early for 'change-at: 3s'");
        List.of(ran, search, compare("slow", "fast"), compare("fast", "slow")).forEach(it -> assertExit(2, it));
    }

    @Test
    void a_simulation_that_ends_before_its_fault_is_undecided_also_in_shards() {
        Ran ran = simulate("--crash p0@1s");
        simulate("--crash p0@1s --runs 2 --shard 0/1 --out s");

        assertThat(ran.out())
                .contains(
                        "  undecided: the run ended by 20.000 ms, too early for 'crash: p0@1s'; a run must last longer"
                                + " than 1s, so name an earlier time, or give a study such a duration\n");
        assertExit(2, ran);
        assertExit(2, Ran.in(folder, "merge", "s"));
        assertExit(0, simulate("--crash p0@10ms"));
    }

    @Test
    void a_study_of_several_timeouts_must_name_its_rules() throws IOException {
        Study study = lastVoting()
                .with("delay=90ms", "instances=5", "warm-up=5")
                .with("timeout=backoff(20ms, 2, 2s),backoff(400ms, 2, 2s)");

        assertThat(study.run("--out", "e").err()).isEqualTo(NO_RULES);
        assertThat(study.run("--out", "e", "--shard", "0/2").err()).isEqualTo(NO_RULES);
        assertThat(study.run("tune", "--over", "timeout=10ms..1s").err()).isEqualTo(NO_RULES);
        assertThat(folder.resolve("e")).doesNotExist();
        assertThat(study.with("rules=plain").cells())
                .map(cell -> Math.round(Study.mean(cell)))
                .containsExactly(770L, 360L);
        assertExit(0, study.with("rules=default").run("--out", "deployed"));
    }

    @Test
    void one_timeout_needs_no_rules_until_another_is_added_or_compared_with_it() {
        Study study = lastVoting().with("repetitions=8", "warm-up=none");
        assertExit(0, study.with("timeout=20ms").run("--out", "short"));
        study.with("timeout=40ms").run("--out", "long", "--shard", "0/1");
        Ran.in(folder, "merge", "long");

        assertThat(study.with("timeout=20ms,40ms").run("--out", "short").err()).isEqualTo(NO_RULES);
        assertThat(compare("short", "long").err())
                .contains(
                        "and that in short names no rules; to compare its runs as they are, add 'rules: default@0.11'");
        assertThat(compare("long", "short").err()).contains("and that in long names no rules");

        study.with("timeout=20ms", "rules=default").run("--out", "short");
        study.with("timeout=40ms", "rules=default").run("--out", "long");
        assertExit(0, compare("short", "long"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jacobson(4, 1ms, 2s)",
                "chen(100, 5ms, 1s)",
                "elastic(20ms, 2, 2s)",
                "backoff(20ms, 2, 2s, 0.5)",
                "50ms + p2 adaptive(2ms, 1s)"
            })
    void a_study_of_a_policy_that_learns_must_name_its_warm_up(String timeout) {
        Study study = lastVoting().with("timeout=" + timeout);

        assertThat(study.run("--out", "e").err()).isEqualTo("error: the timeout " + timeout + NO_WARM_UP);
        assertExit(0, study.with("warm-up=0").run("--out", "e"));
    }

    @Test
    void a_policy_learns_by_what_it_implements_and_not_by_its_name() throws IOException {
        String policy = """
                import dev.earshot.runtime.policy.*;
                public class %s implements TimeoutPolicy {
                    abstract static class Base implements Timeouts { %s }
                    public Timeouts forProcess(int n, int rounds) {
                        return new Base() { public long nanos(int kind, int expired) { return 50_000_000; } };
                    }
                }
                """;
        Files.writeString(folder.resolve("Fixed.java"), policy.formatted("Fixed", "public void ranOut(int kind) {}"));
        Files.writeString(folder.resolve("adaptive.java"), policy.formatted("adaptive", ""));
        Study study = lastVoting().with("sources=Fixed.java,adaptive.java");

        assertThat(study.with("timeout=class:Fixed").run("--out", "e").err()).endsWith("class:Fixed" + NO_WARM_UP);
        assertExit(0, study.with("timeout=class:adaptive").run("--out", "e"));
    }

    @Test
    void shards_in_real_time_have_no_stopping_rule() {
        Ran ran = plain().with("engine=akka", "until=mean within 5%").run("--shard", "0/2");

        assertThat(ran.err()).contains("a slow machine would look like a slow setting; leave until out");
    }

    /** Release 0.9.0 made these shards. One timeout was still deciding at its limit, or had not had the whole limit. */
    @ParameterizedTest
    @ValueSource(strings = {"cut", "outage"})
    void stored_runs_that_were_cut_off_cannot_tell_and_get_no_new_ones(String name) {
        Path frozen = GOLDEN.resolve("shard-5").resolve(name);
        String[] reopen = {"experiment", frozen.resolve("study.yaml").toString(), "--out=e", "--undecided=100%"};

        Ran merged = Ran.in(folder, "merge", frozen.toString(), "--out", "e");
        Ran reopened = Ran.in(folder, reopen);
        Ran extended = Ran.in(folder, reopen[0], reopen[1], "--out=e", "--set=repetitions=3");

        for (Ran ran : List.of(merged, reopened, extended)) {
            assertThat(ran.out()).containsPattern("cannot tell, since .* had runs cut off by the limit");
            assertExit(2, ran);
        }
        assertThat(folder.resolve("e/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
        assertThat(compare("e", "e").out())
                .contains(
                        name.equals("cut")
                                ? "the first had runs cut off by the limit"
                                : "the first had not ended the warm-up");
    }

    /** These files have version 7 of shards and version 9 of the columns. They are never edited. */
    @Test
    void frozen_shards_keep_the_windows_of_their_runs_and_the_changes_of_a_trace_that_is_gone() {
        Path frozen = GOLDEN.resolve("shard-7/window");

        Ran merged = Ran.in(folder, "merge", frozen.toString(), "--out", "e");

        assertThat(merged.out()).contains("ended too early for 'delay: trace(t.csv, time time_s, one way)'");
        assertThat(folder.resolve("e/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
    }

    /** These files have version 6 of shards and version 8 of the columns. They are never edited. */
    @Test
    void frozen_shards_keep_the_lengths_of_their_runs_and_that_they_named_no_rules() {
        Path frozen = GOLDEN.resolve("shard-6/late");

        Ran merged = Ran.in(folder, "merge", frozen.toString(), "--out", "e");

        assertThat(merged.out()).contains("the study ended too early for 'crash: p0@1s'");
        assertThat(folder.resolve("e/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
        assertThat(folder.resolve("e/summary.json")).content().contains("\"names_rules\" : false");
    }
}
