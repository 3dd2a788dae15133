package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A study says what would make its figures mislead, and its plots show only what was measured. */
@Tag("medium")
class StudyCaveatsTest {
    private static final String COLD = "a learning timeout starts each run at its maximum";
    private static final String UNREACHED = "runs ended before the first step of their load";

    @TempDir
    Path folder;

    private Study lastVoting() {
        return Study.in(folder, "protocol=LastVoting", "delay=5ms", "timeout=50ms", "rules=plain", "repetitions=1");
    }

    private String stored(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    @Test
    void a_learning_timeout_without_a_warm_up_gets_a_note() {
        Study learning = lastVoting().with("timeout=adaptive(2ms, 1s)", "instances=3");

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
    void a_slow_timeout_of_a_stored_study_does_not_win_because_the_fast_ones_end_within_the_warm_up() {
        Study study =
                lastVoting().with("crash=p0", "instances=20", "warm-up=2s", "warm-up-rule=within", "repetitions=8");

        assertThat(study.with("timeout=20ms,200ms,100s").run("--out", "all").out())
                .contains("lowest mean latency: cannot tell, since timeout=20ms ended within the warm-up;"
                        + " too few runs finish: 100s");
        assertThat(folder.resolve("all/report.html"))
                .content()
                .contains("No setting is ranked, since timeout=20ms ended within the warm-up", "cannot tell, since")
                .doesNotContain("<td>as good");

        study.with("timeout=20ms").run("--out", "fast");
        study.with("timeout=200ms").run("--out", "slow");
        assertThat(compared("fast", "slow", "timeout"))
                .contains("ended within their warm-up")
                .doesNotContain("are needed");
    }

    @Test
    void a_stored_setting_has_the_figures_of_the_slow_runs_that_outlast_the_warm_up_and_is_not_judged_by_them() {
        Study study = lastVoting()
                .with("change-at=uniform(0ms, 1s)", "later-delay=20ms", "timeout=200ms")
                .with("instances=50", "warm-up=400ms", "warm-up-rule=within", "repetitions=40");

        assertThat(study.with("delay=1ms,5ms").run("--out", "both").out())
                .containsPattern("1ms +40 +100 % +[0-9.]+ ")
                .contains("is that of 0.8.0", "cannot tell, since delay=1ms ended within the warm-up");

        study.with("delay=1ms").run("--out", "fast");
        study.run("--out", "slow");
        assertThat(compared("fast", "slow", "delay"))
                .contains("ended within their warm-up")
                .doesNotContain("better", "worse");
    }

    @Test
    void a_headline_leaves_out_a_setting_whose_rival_ends_within_the_warm_up() {
        lastVoting()
                .with("crash=p0", "warm-up=2s", "warm-up-rule=within", "repetitions=8")
                .with("timeout=20ms,200ms", "instances=20,200", "x=timeout")
                .run("--out", "e");

        assertThat(folder.resolve("e/report.html"))
                .content()
                .contains("Among the 2 of 4 settings that outlasted the warm-up along with all rivals");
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
    void a_search_confirms_no_leader_that_the_limit_has_cut_off() {
        Study study = lastVoting().with("crash=p0", "instances=200", "repetitions=2");
        String[] search = {"tune", "--over", "timeout=adaptive(2ms,{150ms..1s})", "--runs", "200"};

        Ran cutOff = study.with("limit=8s").run(search);

        assertThat(cutOff.out())
                .contains("cannot tell: adaptive(2ms,150ms) leads, but its runs were still deciding", "confirmed=0")
                .doesNotContain("winner", "as good");
        StillSource.assertExit(2, cutOff);
        assertThat(study.with("limit=8s", "goal=gap").run(search).out()).contains("cut them off", "confirmed=0");
        assertThat(study.with("limit=20min").run(search).out())
                .contains("best:     adaptive(2ms,324ms)")
                .doesNotContain("cut off");
    }

    @Test
    void a_search_confirms_no_leader_against_a_learning_timeout_that_was_cut_off() {
        Study study = lastVoting().with("crash=p0", "instances=50", "goal=p50", "repetitions=2");
        String[] search = {"tune", "--over", "timeout=adaptive(2ms,{150ms..1s})", "--runs", "200"};

        Ran cutOff = study.with("limit=10s").run(search);

        assertThat(cutOff.out())
                .contains("leads, but the limit cut off the runs of", "could yet be faster; raise limit", "confirmed=0")
                .containsPattern("adaptive.2ms,1000ms. .* cannot tell .cut off.");
        StillSource.assertExit(2, cutOff);
        assertThat(study.with("limit=20min").run(search).out()).contains("best:     adaptive(2ms,324ms)");
    }

    @Test
    void nor_against_one_that_was_cut_off_while_it_learned_in_its_warm_up() {
        Ran search = lastVoting()
                .with("crash=p0", "warm-up=30", "instances=20", "limit=11s", "repetitions=2")
                .run("tune", "--over", "timeout=adaptive(2ms,{150ms..1s})", "--runs", "200");

        assertThat(search.out())
                .contains("adaptive(2ms,150ms) leads, but the limit cut off", "adaptive(2ms,1000ms), which could yet");
        StillSource.assertExit(2, search);
    }

    @Test
    void a_search_names_a_rival_that_was_cut_off_in_its_warm_up() {
        Study study = lastVoting().with("timeout=500ms", "compute=4ms", "instances=50", "warm-up=200", "repetitions=2");
        String[] search = {"tune", "--over", "load=window(1..4)", "--runs", "200"};

        assertThat(study.with("limit=7s").run(search).out())
                .contains("runs of window(1) too early to rule out that they are faster; raise limit");
        assertThat(study.with("limit=20min").run(search).out()).contains("best:     window(1)");
    }

    @Test
    void a_confirmation_excepts_the_values_that_were_left_out() throws IOException {
        Study study = lastVoting()
                .with("n=3", "delay=50ms", "partition=p0 | p1 | p2@0ms..20s", "warm-up=1", "instances=10")
                .with("repetitions=2", "goal=gap", "limit=26s");
        String over = "timeout=backoff(80ms..130ms, factor 2, cap 60s)";

        Ran text = study.run("tune", "--over", over, "--within", "50%", "--runs", "1000");
        Ran json = study.run("tune", "--over", over, "--within", "50%", "--runs", "1000", "--format", "json");

        assertThat(text.out()).containsPattern("of every value tried except .* to backoff.130ms");
        assertThat(new ObjectMapper().readTree(json.out()).findValue("except"))
                .map(JsonNode::asText)
                .contains("backoff(130ms, factor 2, cap 60s)")
                .doesNotContain("backoff(80ms, factor 2, cap 60s)");
    }

    @Test
    void a_search_takes_a_fixed_timeout_to_go_on_as_it_began() {
        Ran search = lastVoting()
                .with("crash=p0", "instances=50", "limit=5s", "goal=p50", "repetitions=2")
                .run("tune", "--over", "timeout=20ms..200ms", "--runs", "200");

        assertThat(search.out())
                .contains("best:     20ms", "to 200ms too early to rule out that they are faster")
                .containsPattern("of every value tried except \\S+ to 200ms");
        StillSource.assertExit(0, search);
    }

    @Test
    void a_search_confirms_no_leader_against_an_unranked_rival_that_began_faster() {
        Ran search = lastVoting()
                .with("loss=0.01", "bandwidth=50/s", "instances=100", "timeout=2500ms", "limit=12s", "repetitions=2")
                .run("tune", "--over", "load=window(1..4)", "--goal", "p50", "--runs", "200");

        assertThat(search.out())
                .contains("window(2) leads, but the limit cut off the runs of window(1), which")
                .doesNotContain("as good");
        StillSource.assertExit(2, search);
    }

    @Test
    void a_search_rules_out_a_rival_that_is_slower_whatever_its_missing_instances_take() {
        Study study = lastVoting().with("crash=p0", "instances=100", "limit=10s", "repetitions=2");

        for (String goal : List.of("mean", "p90", "gap")) {
            Ran search = study.run("tune", "--over", "timeout=20ms..200ms", "--goal", goal, "--runs", "200");

            assertThat(search.out())
                    .contains("best:     20ms")
                    .containsPattern("200ms .* worse .cut off.")
                    .doesNotContain("raise limit");
            StillSource.assertExit(0, search);
        }
    }

    @Test
    void a_search_calls_no_value_worse_that_its_missing_instances_could_make_as_good() {
        Study study = lastVoting().with("n=3", "partition=p0 | p1 | p2@0ms..2s", "instances=30", "repetitions=2");
        String[] search = {"tune", "--over", "timeout=15ms..300ms", "--within", "70%", "--runs", "200"};

        assertThat(study.with("limit=20min").run(search).out()).containsPattern("(?m)^ +300ms .* as good$");
        assertThat(study.with("limit=2700ms").run(search).out())
                .containsPattern("(?m)^ +300ms .* cannot tell .cut off.$");
    }

    @Test
    void a_search_calls_no_value_worse_than_a_leader_that_was_cut_off() {
        Study study = lastVoting()
                .with("instances=60", "compute=1ms", "timeout=500ms", "change-at=275ms", "later-delay=50ms")
                .with("repetitions=2");
        String[] search = {"tune", "--over", "load=window(1..10)", "--runs", "200"};

        assertThat(study.with("limit=20min").run(search).out()).contains("best:     window(6)");
        assertThat(study.with("limit=275ms").run(search).out())
                .contains("window(1) leads, but its runs were still deciding")
                .doesNotContain("worse");
    }

    @Test
    void a_search_recommends_no_value_that_the_limit_has_cut_off() throws IOException {
        Study study = lastVoting().with("crash=p0", "instances=100", "repetitions=2");
        String[] search = {"tune", "--over", "timeout=100ms..120ms", "--within", "50%", "--runs", "200"};

        assertThat(study.with("limit=1min").run(search).out()).contains("as good:  100ms to 120ms");
        assertThat(study.with("limit=23800ms").run(search).out())
                .contains("as good:  100ms to 108ms")
                .containsPattern("(?m)^ +120ms .* cannot tell .cut off.$");

        JsonNode answer = new ObjectMapper()
                .readTree(study.with("limit=23800ms")
                        .run(Stream.concat(Stream.of(search), Stream.of("--format", "json"))
                                .toArray(String[]::new))
                        .out());
        assertThat(answer.findValue("cut_off")).map(JsonNode::asText).contains("120ms");
        assertThat(answer.findValue("as_good"))
                .map(JsonNode::asText)
                .contains("100ms")
                .doesNotContain("120ms");
        assertThat(answer.findValuesAsText("verdict")).startsWith("as good").endsWith("cannot tell");
    }

    @Test
    void a_search_asks_for_no_further_runs_of_a_value_that_the_limit_has_cut_off() throws IOException {
        Study study = lastVoting().with("crash=p0", "delay=uniform(1ms, 20ms)", "instances=100", "repetitions=2");
        String[] search = {"tune", "--over", "timeout=100ms..120ms", "--runs", "200", "--format", "json"};

        JsonNode whole =
                new ObjectMapper().readTree(study.with("limit=1min").run(search).out());
        JsonNode cutOff =
                new ObjectMapper().readTree(study.with("limit=10s").run(search).out());

        assertThat(whole.findValues("runs_needed")).isNotEmpty();
        assertThat(cutOff.findValuesAsText("verdict")).containsOnly("cannot tell");
        assertThat(cutOff.findValues("runs_needed")).isEmpty();
    }

    @Test
    void copies_of_one_replay_get_a_note() throws IOException {
        Files.writeString(folder.resolve("t.csv"), "5\n9\n7\n");
        Study study = lastVoting().with("instances=9", "repetitions=4");
        String note = "so they say no more than one run";

        assertThat(study.with("delay=trace(t.csv, ms, every 50ms)")
                        .run("--out", "same")
                        .out())
                .contains(note);
        assertThat(study.with("delay=trace(t.csv, ms, every 50ms, start random)")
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

        assertThat(search.out()).contains("best:     10ms", "2000ms too early to rule out that they are faster");
        StillSource.assertExit(0, search);
    }

    @Test
    void a_setting_does_not_win_by_those_of_its_runs_that_got_past_the_warm_up() throws IOException {
        Files.writeString(folder.resolve("d.csv"), "2\n".repeat(3000) + "900\n".repeat(6000));
        Study study = lastVoting()
                .with("n=2", "timeout=2s", "warm-up=20", "instances=30", "limit=30s", "repetitions=20", "rules=plain")
                .with("delay=2ms + p0 -> p1 trace(d.csv, ms, start random),20ms");

        assertThat(study.run("--out", "e").out()).contains("lowest mean latency: delay=20ms; too few runs finish");
    }

    @Test
    void nor_by_those_that_had_time_for_far_more_instances() throws IOException {
        Files.writeString(folder.resolve("d.csv"), "2\n".repeat(6000) + "900\n".repeat(6000));
        Study study = lastVoting()
                .with("n=2", "timeout=2s", "instances=200", "limit=30s", "repetitions=20", "rules=plain")
                .with("delay=2ms + p0 -> p1 trace(d.csv, ms, start random),30ms");

        assertThat(study.run("--out", "e").out()).contains("lowest mean latency: cannot tell which of delay=");
        assertThat(study.with("limit=20min").run("--out", "long").out())
                .contains("lowest mean latency: delay=30ms; worse");
    }

    @Test
    void a_closed_loop_whose_runs_differ_only_by_chance_is_ranked_although_it_is_cut_off() {
        Study study = lastVoting().with("loss=0.01", "timeout=400ms", "instances=1000", "limit=3s", "repetitions=30");

        assertThat(study.with("delay=2ms,20ms").run("--out", "e").out())
                .contains("limit is too short", "lowest mean latency: delay=2ms; worse: 20ms");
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
    void steps_of_a_load_that_no_run_reaches_get_a_note() {
        Study stepped = lastVoting().with("load=rate(20/s) + rate(0/s)@1s..2s");

        assertThat(stepped.run("--out", "one").out()).contains(UNREACHED);
        assertThat(stepped.with("duration=1s").run("--out", "short").out()).contains(UNREACHED);
        assertThat(stepped.with("duration=3s").run("--out", "long").out()).doesNotContain(UNREACHED);
        assertThat(stepped.with("instances=60").run("--out", "many").out()).doesNotContain(UNREACHED);
    }

    @Test
    void the_line_of_latencies_has_a_gap_in_a_pause() throws IOException {
        lastVoting().with("load=sequential + window(0)@1s..2s", "duration=3s").run("--out", "e");

        assertThat(stored("e/plots/latency-over-time.svg"))
                .containsPattern(Pattern.compile("d=\"M[^M\"]*H[^M\"]*M[^M\"]*H[^M\"]*\" fill=\"none\""));
    }

    @Test
    void a_setting_that_does_not_decide_has_no_mean_in_the_plot() throws IOException {
        lastVoting().with("timeout=2ms,50ms", "limit=1s").run("--out", "e");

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
        lastVoting().with("instances=5", "warm-up=2,30ms").run("--out", "e");

        assertThat(stored("e/plots/latency-mean.csv")).contains("line,warm-up,ms", ",30ms,");
    }

    @Test
    void a_key_that_only_one_study_has_is_named_as_the_difference() {
        lastVoting().run("--out", "e");

        assertThat(lastVoting().with("monitor=10%").run("--out", "e").err())
                .contains("e has runs with monitor: all, a value that this study lacks");
    }
}
