package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencyDataTest {
    @TempDir
    Path folder;

    @Test
    void a_simulation_says_what_it_read_and_uses_it() throws IOException {
        Files.writeString(folder.resolve("m.csv"), ";0;1;2\n0;0;2,5;2,5\n1;2,5;0;2,5\n2;2,5;2,5;0\n");

        Ran ran = Ran.in(folder, "simulate", "OneThirdRule", "--n", "3", "--delay", "matrix(m.csv, ms, one way)");

        assertThat(ran.err()).isEqualTo("read m.csv: 3 × 3, one way, 2.5 ms; options: ms, one way\n");
        assertThat(ran.out()).contains("after 2 rounds, at 5.000 ms");
    }

    @Tag("medium")
    @Test
    void an_experiment_in_utf_16_says_once_what_it_read() throws IOException {
        Files.writeString(folder.resolve("d.txt"), "h : 4.00 8.00\n");
        Files.writeString(
                folder.resolve("x.yaml"),
                "protocol: OneThirdRule\ndelay: measured(d.txt)\ntimeout: [20 ms, 1 s]\nrules: plain\nrepetitions: 1\n",
                StandardCharsets.UTF_16);

        Ran ran = Ran.in(folder, "experiment", "x.yaml", "--set", "loss=0,001");

        assertThat(ran.err())
                .isEqualTo("read d.txt: 2 pings of h, round trips halved to one way, 2 to 4 ms; options: round trip\n");
        assertThat(ran.out()).contains("RESULT runs=2 settings=2 ");
    }

    @Tag("medium")
    @Test
    void a_doubt_is_refused_and_the_reading_reaches_the_terminal_and_the_page() throws IOException {
        Files.writeString(folder.resolve("d.csv"), "latency_ms,density\n2,0.7\n4,0.29\n8,0.01\n");
        String options = "; options: ms, one way, column latency_ms, weights density";

        Ran doubted =
                Ran.in(folder, "simulate", "OneThirdRule", "--n", "3", "--delay", "measured(d.csv, one way, column 1)");
        Ran simulated = Ran.in(
                folder, "simulate", "OneThirdRule", "--n", "3", "--delay", "measured(d.csv, one way, weights density)");
        Ran studied = Ran.in(
                folder,
                "experiment",
                "--set=protocol=OneThirdRule",
                "--set=delay=measured(d.csv, one way, weights density)",
                "--set=repetitions=1",
                "--out=o");

        assertThat(doubted.exit()).isEqualTo(3);
        assertThat(doubted.err()).contains("the delays are sorted beside the unused column density", "'weights NAME'");
        assertThat(simulated.err()).endsWith(options + "\n");
        assertThat(studied.err()).isEqualTo(simulated.err());
        assertThat(folder.resolve("o/report.html"))
                .content(StandardCharsets.UTF_8)
                .contains(options);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            trace(t.csv, time time_ms)                       :: same                       :: 12.000
            1ms + p0 <-> all trace(t.csv, time time_ms)      :: same                       :: 12.000
            6ms                                              :: trace(t.csv, time time_ms) :: 13.000
            """)
    void a_trace_follows_the_clock_of_the_run(String delay, String later, String decided) throws IOException {
        Files.writeString(folder.resolve("t.csv"), "time_ms,one_way_ms\n0,5\n4,7\n100,2\n");

        Ran ran = Ran.in(
                folder,
                "simulate",
                "OneThirdRule",
                "--n=3",
                "--delay=" + delay,
                "--later-delay=" + later,
                "--change-at=" + (later.equals("same") ? "never" : "5ms"));

        assertThat(ran.out()).as(ran.err()).contains("after 2 rounds, at " + decided + " ms");
    }

    @Test
    void a_run_that_stalls_under_a_trace_is_reported() throws IOException {
        Files.writeString(folder.resolve("t.csv"), "900\n800\n");

        Ran ran = Ran.in(folder, "simulate", "OneThirdRule", "--n=3", "--delay=trace(t.csv, s, one way, every 1s)");

        assertThat(ran.exit()).as(ran.err()).isEqualTo(2);
    }

    @Test
    void lost_probes_are_refused_until_the_study_loses_messages() throws IOException {
        Files.writeString(folder.resolve("d.txt"), "h : 4.00 - 8.00 6.00 5.00\n");

        Ran lossless = Ran.in(folder, "simulate", "OneThirdRule", "--n=3", "--delay=measured(d.txt)");
        Ran lossy = Ran.in(folder, "simulate", "OneThirdRule", "--n=3", "--delay=measured(d.txt)", "--loss=0.1056");

        assertThat(lossless.exit()).isEqualTo(3);
        assertThat(lossless.err())
                .isEqualTo(
                        "error: --delay: d.txt can mean two things: 20.0 % of its probes were lost, which no delay can"
                                + " show; set 'loss' to 0.1056 to lose as many, or add the option 'lost ignored'\n");
        assertThat(lossy.exit()).as(lossy.err()).isZero();
    }

    @Test
    void the_times_of_syncs_need_no_direction() throws IOException {
        Files.writeString(folder.resolve("d.txt"), "2\n");

        Ran ran = Ran.in(folder, "simulate", "OneThirdRule", "--n=3", "--journal=measured(d.txt, ms)");

        assertThat(ran.exit()).as(ran.err()).isZero();
    }

    @Test
    void a_file_that_can_mean_two_things_is_bad_input() throws IOException {
        Files.writeString(folder.resolve("d.csv"), "12,5\n17,25\n");

        Ran ran = Ran.in(folder, "simulate", "OneThirdRule", "--n", "3", "--delay", "measured(d.csv, ms)");

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err())
                .isEqualTo("error: --delay: d.csv: the comma in '12,5' can be part of a"
                        + " number or separate two columns; add the option 'decimal comma' or 'separator comma'\n");
    }

    @Test
    void too_many_runs_are_bad_input() {
        assertThat(Ran.in(folder, "simulate", "OneThirdRule", "--n", "3", "--runs", "2000000000")
                        .err())
                .isEqualTo("error: --runs 2000000000 is too many: the limit is 1000000000\n");
    }
}
