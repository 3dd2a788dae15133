package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A study says what would make its figures mislead, and its plots show only what was measured. */
@Tag("medium")
class StudyCaveatsTest {
    private static final String COLD = "a learning timeout starts each run anew";

    @TempDir
    Path folder;

    private Study lastVoting() {
        return Study.in(folder, "protocol=LastVoting", "delay=5ms", "timeout=50ms", "rules=plain", "repetitions=1");
    }

    private String stored(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    @Test
    void a_learning_timeout_whose_warm_up_is_none_gets_a_note() {
        Study learning = lastVoting().with("timeout=adaptive(2ms, 1s)", "instances=3", "warm-up=none");

        assertThat(learning.run("--out", "cold").out()).contains(COLD);
        assertThat(learning.with("warm-up=1").run("--out", "warm").out()).doesNotContain(COLD);
        assertThat(lastVoting().with("instances=3").run("--out", "fixed").out()).doesNotContain(COLD);
        assertThat(compared("fixed", "cold", "timeout")).contains(COLD);
    }

    @Test
    void a_comparison_names_what_differs_and_calls_a_clear_gain_better() {
        Study repeated = lastVoting().with("repetitions=8");
        repeated.run("--out", "near");
        repeated.with("delay=5.1ms").run("--out", "similar");
        repeated.with("delay=10ms").run("--out", "far");

        assertThat(compared("far", "near", "delay")).contains("  delay: 10ms -> 5ms\n", "better: ratio of mean 0.500");
        assertThat(compared("similar", "near", "delay")).contains("as good: ratio of mean 0.980");
        assertThat(compared("near", "far", "delay")).contains("worse: ").doesNotContain("better");
    }

    @Test
    void a_timed_warm_up_takes_no_instance_from_a_fast_setting() {
        Study study = lastVoting().with("crash=p0", "instances=20", "warm-up=2s", "repetitions=8");

        assertThat(study.with("timeout=20ms,200ms,100s").run("--out", "all").out())
                .contains("lowest mean latency: timeout=20ms; worse: 200ms; too few runs finish: 100s");
    }

    @Test
    void no_setting_of_a_stored_study_wins_against_one_whose_instances_ended_within_the_warm_up() {
        Path shards = Repository.root().resolve("cli/src/test/resources/releases/0.8.0/studies/warm-up/shards");

        assertThat(Ran.in(folder, "merge", shards.toString(), "--out", "e").out())
                .contains("is that of 0.8.0", "cannot tell, since delay=1ms ended within the warm-up");
        assertThat(folder.resolve("e/report.html"))
                .content()
                .contains("cannot tell, since")
                .doesNotContain(">as good", ">winner");
    }

    @Test
    void a_comparison_does_not_judge_a_setting_that_ends_within_the_warm_up() {
        Study study = lastVoting().with("compute=1ms", "timeout=1s", "warm-up=60", "repetitions=8");
        study.with("duration=1s").run("--out", "short");
        study.with("duration=3s").run("--out", "long");

        assertThat(compared("short", "long", "duration"))
                .contains("the first ended within the warm-up")
                .doesNotContain("better", "worse", "are needed");
    }

    @Test
    void a_headline_leaves_out_a_setting_whose_rival_ends_within_the_warm_up() {
        lastVoting()
                .with("compute=1ms", "timeout=1s", "warm-up=60", "repetitions=8")
                .with("load=sequential,window(16)", "duration=1s,3s", "x=load")
                .run("--out", "e");

        assertThat(folder.resolve("e/report.html"))
                .content()
                .contains("Among the 2 of 4 settings that ran long enough along with all rivals");
    }

    @Test
    void no_setting_wins_against_one_whose_duration_ends_within_the_warm_up() {
        Study study = lastVoting().with("compute=1ms", "timeout=1s", "duration=1s", "warm-up=60", "repetitions=2");

        assertThat(study.with("load=sequential,window(16)").run("--out", "e").out())
                .contains("cannot tell, since load=sequential ended within the warm-up");
        assertThat(study.run("tune", "--over", "load=window(1..4)").out())
                .containsPattern("no winner: the runs of window.1. ended within the warm-up");
    }

    @Test
    void copies_of_one_replay_get_a_note() throws IOException {
        Files.writeString(folder.resolve("t.csv"), "5\n9\n7\n");
        Study study = lastVoting().with("instances=9", "repetitions=4");
        String note = "so they say no more than one run";

        assertThat(study.with("delay=trace(t.csv, ms, one way, every 50ms, start first)")
                        .run("--out", "same")
                        .out())
                .contains(note);
        assertThat(study.with("delay=trace(t.csv, ms, one way, every 50ms, start random)")
                        .run("--out", "drawn")
                        .out())
                .doesNotContain(note);
    }

    @Test
    void a_baseline_is_a_level_line_along_an_argument_that_it_lacks() throws IOException {
        lastVoting()
                .with("crash=p0", "timeout=30ms,backoff(initial {20ms, 40ms}, 1, 1s)")
                .run("--out", "e");

        assertThat(stored("e/plots/along-timeout.initial.csv").lines())
                .satisfiesExactly(
                        header -> assertThat(header).contains("timeout.initial in ms"),
                        left -> assertThat(left).startsWith(",30ms,20,80,"),
                        right -> assertThat(right).startsWith(",30ms,40,80,"),
                        left -> assertThat(left).contains("initial *, 1, 1s)\",20,60,"),
                        right -> assertThat(right).contains("initial *, 1, 1s)\",40,100,"));
    }

    @Test
    void a_value_that_is_too_slow_for_its_warm_up_does_not_end_a_search() {
        Study study = lastVoting().with("crash=p0@0ms", "warm-up=20", "instances=30", "rules=plain");

        assertThat(study.run("tune", "--over", "timeout=10ms..2s", "--within", "20%")
                        .out())
                .containsPattern("best: +10ms");
    }

    @Test
    void nor_does_it_end_a_search_for_the_shortest_gap() {
        Ran search = lastVoting()
                .with("crash=p0", "warm-up=20", "instances=30", "rules=plain", "repetitions=2")
                .run("tune", "--over", "timeout=10ms..2s", "--within", "20%", "--goal", "gap", "--runs", "200");

        assertThat(search.out()).contains("best:     10ms");
        StillSource.assertExit(0, search);
    }

    @Test
    void a_setting_does_not_win_by_those_of_its_runs_that_are_fast_in_the_warm_up() throws IOException {
        Files.writeString(folder.resolve("d.csv"), "2\n".repeat(3000) + "900\n".repeat(6000));
        Study study = lastVoting()
                .with("n=2", "timeout=2s", "warm-up=20", "instances=30", "limit=30s", "repetitions=20", "rules=plain")
                .with("delay=2ms + p0 -> p1 trace(d.csv, ms, one way, every 1s, start random),20ms");

        assertThat(study.run("--out", "e").out()).contains("lowest mean latency: delay=20ms; worse");
    }

    @Test
    void nor_by_those_that_are_fast_throughout() throws IOException {
        Files.writeString(folder.resolve("d.csv"), "2\n".repeat(6000) + "900\n".repeat(6000));
        Study study = lastVoting()
                .with("n=2", "timeout=2s", "instances=200", "limit=30s", "repetitions=20", "rules=plain")
                .with("delay=2ms + p0 -> p1 trace(d.csv, ms, one way, every 1s, start random),30ms");

        assertThat(study.run("--out", "e").out()).contains("lowest mean latency: delay=30ms; worse");
    }

    @Test
    void under_a_rate_a_run_with_few_arrivals_is_not_taken_for_a_slow_one() {
        Study study =
                lastVoting().with("load=rate(5/s)", "instances=100", "limit=2s", "repetitions=30", "timeout=100ms");

        assertThat(study.with("delay=2ms,20ms").run("--out", "e").out())
                .contains("lowest mean latency: delay=2ms; worse: 20ms");

        study.with("delay=2ms").run("--out", "fast");
        study.with("delay=20ms").run("--out", "slow");
        Ran compared = Ran.in(folder, "experiment", "compare", "fast", "slow", "--ignore", "delay");
        assertThat(compared.out()).contains("regressions=1").doesNotContain("cannot be ranked");
    }

    @Test
    void a_warm_up_that_cannot_end_is_refused() {
        Ran ran = lastVoting().with("delay=none", "warm-up=1s").run("--out", "e");

        assertThat(ran.err()).contains("instances take no time, so the warm-up never ends");
    }

    @Test
    void a_synchronous_algorithm_is_refused_with_the_key_that_allows_it_and_leaves_no_folder() {
        Ran ran = lastVoting().with("protocol=FloodMin").run("--out", "e");

        assertThat(ran.err()).contains("--set synchrony=acknowledged");
        assertThat(folder.resolve("e")).doesNotExist();
    }

    private String compared(String first, String second, String key) {
        return Ran.in(folder, "experiment", "compare", first, second, "--ignore", key)
                .out();
    }

    @Test
    void the_line_of_latencies_has_a_gap_in_a_pause() throws IOException {
        lastVoting().with("load=sequential + window(0)@1s..2s", "duration=3s").run("--out", "e");

        assertThat(stored("e/plots/latency-over-time.svg"))
                .containsPattern(Pattern.compile("d=\"M[^M\"]*H[^M\"]*M[^M\"]*H[^M\"]*\" fill=\"none\""));
    }

    @Test
    void a_setting_that_does_not_decide_has_no_mean_in_the_plot() throws IOException {
        lastVoting().with("timeout=2ms,50ms", "limit=1s", "plots=all").run("--out", "e");

        assertThat(stored("e/plots/latency-mean.csv")).contains(",2,inf,", ",50,20,");
        assertThat(stored("e/plots/latency-mean.svg")).contains("× undecided");
    }

    @Test
    void a_report_without_a_monitored_instance_calls_no_claim_checked() throws IOException {
        Ran ran = lastVoting().with("monitor=0.0001%").run("--out", "e");

        assertThat(ran.out()).contains("monitored: 0 of 1 instances", "raise monitor");
        assertThat(stored("e/report.html"))
                .contains("No instance was monitored")
                .doesNotContain("none was false");
    }

    @Test
    void a_comparison_and_a_search_state_the_monitored_share() {
        lastVoting().run("--out", "all");
        Study few = lastVoting().with("monitor=0.0001%");
        few.run("--out", "few");

        assertThat(compared("all", "few", "monitor")).contains("where few sets monitor, claims were checked in only 0");
        assertThat(few.run("tune", "--over", "timeout=20ms..40ms").out()).contains("  monitored: 0 of ");
    }

    @Test
    void counts_and_times_share_no_axis() throws IOException {
        lastVoting().with("instances=5", "warm-up=2,30ms", "plots=all").run("--out", "e");

        assertThat(stored("e/plots/latency-mean.csv")).contains("line,warm-up,ms", ",30ms,");
    }

    @Test
    void a_key_that_only_one_study_has_is_named_as_the_difference() {
        lastVoting().run("--out", "e");

        assertThat(lastVoting().with("monitor=10%").run("--out", "e").err())
                .contains("e has runs with monitor: all, a value that this study lacks");
    }
}
