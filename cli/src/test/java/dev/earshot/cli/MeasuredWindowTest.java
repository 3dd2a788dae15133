package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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

/** Every timed event lies in the measured window of every run, or no command names a winner. */
@NullMarked
@Tag("medium")
class MeasuredWindowTest {
    private final Path folder;

    MeasuredWindowTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("t.csv"), "time_s,delay_ms\n0,5\n1,50\n2,5\n9,5\n");
    }

    private Study study(String keys) {
        return Study.in(folder, "protocol=LastVoting", "n=5", "delay=log-normal(median 10ms, sigma 0.5)")
                .with("rules=plain", "repetitions=4", "monitor=5%")
                .with(keys.split("; ", -1));
    }

    private JsonNode ranking() throws IOException {
        return new ObjectMapper()
                .readTree(folder.resolve("e/summary.json").toFile())
                .requiredAt("/experiment/rankings/0");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            crash=p0@1s; warm-up=2s                                :: crash: p0@1s                  :: 1s
            crash=p0@1s; warm-up=1s                                :: crash: p0@1s                  :: 1s
            crash=p0@0s..1s; warm-up=2s                            :: crash: p0@0s..1s              :: 1s
            pause=p0@1s..3s; warm-up=2s                            :: pause: p0@1s..3s              :: 1s
            change-at=1s; later-delay=9ms; warm-up=2s              :: change-at: 1s                 :: 1s
            change-at=uniform(1s, 3s); later-loss=0.1; warm-up=2s  :: change-at: uniform(1s, 3s)    :: 1s
            load=sequential + window(4)@1s; warm-up=2s             :: load: window(4)@1s            :: 1s
            crash=restarts(p0, up 1s, down 1s)@0s..2s; warm-up=3s  :: crash: restarts(p0, up 1s, down 1s)@0s..2s :: 1s
            """)
    void an_event_within_the_warm_up_is_refused_before_any_run(String keys, String event, String time) {
        Ran ran = study("timeout=30ms,1s; duration=5s; " + keys).run("--out", "e");

        assertThat(ran.err())
                .isEqualTo("error: the warm-up is too long, so '" + event + "' may fall into it and go unmeasured;"
                        + " give 'warm-up' as a time below " + time + ", or 'warm-up: none'\n");
        assertThat(folder.resolve("e")).doesNotExist();
    }

    @Test
    void an_event_that_hits_the_last_instance_of_the_warm_up_leaves_no_winner() throws IOException {
        Study study = study("crash=p0@1s; timeout=30ms,10s; duration=3s; warm-up=990ms");

        Ran ran = study.run("--out", "e");
        study.with("timeout=30ms").run("--out", "short");
        study.with("timeout=10s").run("--out", "long");

        assertThat(ran.out())
                .contains("  undecided: the study had not ended the warm-up by 'crash: p0@1s'; all instances of the"
                        + " warm-up must end before 1s, so shorten it, or name a later time\n");
        assertThat(ranking().required("winner").isNull()).isTrue();
        assertExit(2, ran);
        assertExit(2, Ran.in(folder, "experiment", "compare", "short", "long", "--ignore", "timeout"));
        assertExit(2, study.run("tune", "--over", "timeout=30ms..100ms"));
    }

    @Test
    void a_shorter_warm_up_gives_the_winner() throws IOException {
        assertExit(
                0,
                study("crash=p0@1s; timeout=30ms,1s; duration=3s; warm-up=500ms; goal=gap")
                        .run("--out", "e"));

        assertThat(ranking().required("winner").asText()).isEqualTo("30ms");
        assertThat(ranking().findValuesAsText("verdict")).containsExactly("as good", "worse");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash=p0@1s; instances=21; repetitions=40",
                "change-at=uniform(990ms, 1010ms); later-loss=0.1; instances=21; repetitions=40",
                "crash=p0@990ms; delay=5ms; instances=50",
                "crash=p0@1016ms; delay=5ms; duration=1018ms",
                "crash=p0@2500ms; load=every(1s); duration=3s",
                "crash=restarts(p0, up 1s, down 9s); warm-up=2s; duration=4s"
            })
    void an_event_that_some_run_meets_too_late_leaves_no_winner(String keys) throws IOException {
        Ran ran = study("timeout=30ms,200ms; " + keys).run("--out", "e");

        assertThat(ranking().required("obstacle").asText()).contains("ended too early for");
        assertExit(2, ran);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash=p0; warm-up=1s; duration=2s",
                "crash=restarts(p0, up 200ms, down 200ms); warm-up=1s; duration=2s",
                "change-at=alternating(200ms, 200ms); later-delay=9ms; warm-up=20; instances=40",
                "pause=random(every 1s, lasting 10ms); warm-up=1s; duration=2s",
                "crash=p0@5ms; load=window(8); instances=8; monitor=all",
                "crash=p0@5ms; monitor=all",
                "delay=trace(t.csv, time time_s, one way); warm-up=500ms; duration=3s"
            })
    void a_study_that_measures_its_events_is_answered(String keys) {
        assertExit(0, study("timeout=150ms,200ms; " + keys).run("--out", "e"));
    }

    @Test
    void a_trace_whose_change_is_in_the_warm_up_must_come_round_again() {
        Study study = study("delay=trace(t.csv, time time_s, one way); timeout=150ms; repetitions=1; warm-up=3s");

        assertThat(study.with("duration=5s").run("--out", "e").err()).contains("t.csv changes until 19s");
        assertExit(0, study.with("duration=20s").run("--out", "whole"));
        assertThat(study.with("warm-up=60", "duration=5s").run("--out", "e").out())
                .contains("ended too early for 'delay: trace(t.csv, time time_s, one way)'");
    }

    @Test
    void a_trace_without_a_clock_is_refused() throws IOException {
        Files.writeString(folder.resolve("rows.csv"), "delay_ms\n5\n4\n90\n");

        assertThat(study("delay=trace(rows.csv, one way)").run("--out", "e").err())
                .endsWith("a trace is replayed by its clock, so say when the rows of rows.csv were measured: add the"
                        + " option 'time COLUMN' or their interval, as in 'every 1s'; to draw them at random, use"
                        + " measured(…)\n");
    }

    @Test
    void a_value_that_is_added_to_a_folder_is_checked_as_in_a_new_one() {
        Study study = study("delay=5ms; timeout=15ms,150ms; instances=10");
        assertExit(0, study.run("--out", "e"));

        for (String more : new String[] {"delay=5ms,trace(t.csv, time time_s, one way)", "suspect-after=auto,1s"}) {
            Ran added = study.with(more).run("--out", "e");

            assertExit(3, added);
            assertThat(added).isEqualTo(study.with(more).run("--out", "fresh"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            simulate :: --delay=trace(t.csv,time time_s, one way)          :: the run ended by
            simulate :: --delay=uniform(1ms,9ms);--crash=p0@22ms;--runs=20 :: of 20 runs ended by
            run      :: --crash=p0@10min                                   :: too early for 'crash: p0@10m'
            """)
    void run_and_simulate_have_the_same_check(String command, String options, String line) {
        Ran ran = Ran.in(folder, (command + ";LastVoting;--n=3;" + options).split(";", -1));

        assertThat(ran.out()).contains(line);
        assertExit(2, ran);
    }

    /** An instance takes at least 1.2 s, so the second and last one is under way from then until 2.4 s or later. */
    @Test
    void a_crash_after_the_last_proposal_is_too_late_for_run_as_for_a_study() {
        Ran ran = Ran.in(
                folder,
                "run",
                "LastVoting",
                "--n=3",
                "--delay=300ms",
                "--timeout=5s",
                "--instances=2",
                "--in-flight=1",
                "--crash=p2@2300ms");
        Ran study = study("n=3; delay=300ms; timeout=5s; instances=2; crash=p2@2300ms")
                .run("--out", "e");

        assertThat(ran.out()).contains("undecided: the last instance began by ", "too early for 'crash: p2@2300ms'");
        assertThat(study.out()).contains("too early for 'crash: p2@2300ms'");
        assertExit(2, ran);
        assertExit(2, study);
    }

    @ParameterizedTest
    @ValueSource(strings = {"loss=0.1", "crash=p0@3ms", "change-at=uniform(1ms, 9ms); later-loss=0.1"})
    void simulate_makes_the_run_that_a_study_makes_with_that_seed(String faults) throws IOException {
        String keys = "n=3; delay=uniform(3ms, 9ms); timeout=30ms; rules=plain; " + faults;
        study(keys).run("--out", "e");
        List<List<String>> rows = Files.readAllLines(folder.resolve("e/runs.csv")).stream()
                .map(row -> List.of(row.split(",(?![^(]*\\))", -1)))
                .toList();

        for (List<String> row : rows.subList(1, 5)) {
            String seed = row.get(rows.get(0).indexOf("seed"));
            Ran ran = Ran.in(
                    folder,
                    ("simulate; LastVoting; --format=json; --seed=" + seed + "; --" + keys.replace("; ", "; --"))
                            .split("; ", -1));

            assertThat(new ObjectMapper()
                            .readTree(ran.out())
                            .requiredAt("/simulate/decidedNanos/0")
                            .asDouble())
                    .isEqualTo(Double.parseDouble(row.get(rows.get(0).indexOf("latency_ns"))));
        }
    }

    @ParameterizedTest
    @CsvSource({"simulate", "run"})
    void they_refuse_a_warm_up_since_they_have_none(String command) {
        Ran ran = Ran.in(folder, command, "LastVoting", "--n=3", "--warm-up=5");

        assertThat(ran.err())
                .isEqualTo("error: --warm-up is for studies only, and " + command
                        + " measures every instance; use earshot experiment\n");
        assertExit(3, ran);
    }

    @Test
    void shards_that_are_merged_without_their_trace_stay_undecided() throws IOException {
        Ran.in(
                folder,
                "simulate",
                "LastVoting",
                "--n=3",
                "--delay=trace(t.csv,time time_s, one way)",
                "--runs=4",
                "--shard=0/1",
                "--out=part");
        Files.delete(folder.resolve("t.csv"));

        Ran merged = Ran.in(folder, "merge", "part");

        assertThat(merged.out()).contains("undecided: the shards do not say whether their runs met the whole trace");
        assertExit(2, merged);
    }
}
