package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.runtime.faults.Delay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs in virtual time, whose text is the same everywhere. */
class SimulateCommandTest {
    @TempDir
    Path folder;

    private Ran simulate(String... args) {
        return Ran.in(
                folder, Stream.concat(Stream.of("simulate"), Stream.of(args)).toArray(String[]::new));
    }

    @Test
    void a_run_says_who_decided_what_and_when() {
        Ran ran =
                simulate("OneThirdRule", "--n", "4", "--inputs", "3,1,2,1", "--crash", "p3@7ms", "--start", "together");

        Golden.compare("simulate.txt", ran.both());
        assertThat(ran.exit()).isZero();
    }

    @Test
    void many_runs_are_summed_up_and_the_same_again() {
        String[] args = {
            "LastVoting",
            "--n",
            "3",
            "--seed",
            "7",
            "--runs",
            "40",
            "--delay",
            "log-normal(median 5ms, sigma 0.5)",
            "--loss",
            "bursts(0.2, length 4)",
            "--clocks",
            "drift(0.1)",
            "--timeout",
            "30ms"
        };
        Ran ran = simulate(args);

        Golden.compare("simulate-many.txt", ran.both());
        assertThat(simulate(args).both()).isEqualTo(ran.both());
    }

    @Test
    void neither_the_sums_nor_the_first_false_claim_depend_on_threads() {
        for (String command : List.of(
                "BenOr --n 3 --loss 0.2 --runs 30 --format json",
                "FloodMin --n 3 -P f=1 --loss 0.03 --synchronous --runs 500")) {
            Ran alone = simulate((command + " --threads 1").split(" "));

            assertThat(simulate((command + " --threads 3").split(" "))).isEqualTo(alone);
            assertThat(alone.out()).containsPattern("\"runs\" : 30|found after [1-9][0-9]+ runs");
        }
    }

    /** Gives other delays at each call. */
    public static final class Counting implements Delay {
        private static long calls;

        @Override
        public long nanos(RandomGenerator random) {

            return 1000 * ++calls;
        }
    }

    @Test
    void a_class_with_static_state_gives_the_same_runs_on_any_threads() {
        String command =
                "LastVoting --n 3 --runs 9 --format json --delay class:" + Counting.class.getName() + " --threads ";
        Ran alone = simulate((command + 1).split(" "));

        assertThat(alone.out()).contains("\"runs\" : 9");
        assertThat(simulate((command + 3).split(" "))).isEqualTo(alone);
        assertThat(Counting.calls).isZero();
    }

    @Test
    void a_process_comes_back_with_its_journal_and_the_run_replays() {
        Ran ran = simulate("LastVoting --n 3 --journal 1ms --crash p0@7ms..50ms --record run.itf.json".split(" "));

        assertThat(ran.out())
                .contains("crash p0@7ms..50ms, journal 1ms\n  p0  decided 0 after 8 rounds, at 98.500 ms\n");
        assertThat(Ran.in(folder, "replay", "run.itf.json").out()).contains("same=true");
    }

    @Test
    void a_recovery_breaks_the_assumption_of_a_synchronous_algorithm() {
        String command = "FloodMin --n 3 -P f=1 --journal 1ms --crash p0@0ms..150ms";

        assertThat(simulate(command.split(" ")).exit()).isEqualTo(3);
        assertThat(simulate((command + " --synchronous").split(" ")).out())
                .contains("note: round 1 breaks the assumption \"synchronous-crash(f)\"");
    }

    @Test
    void a_run_in_real_time_refuses_a_simulated_journal() {
        Ran ran = Ran.in(folder, "run", "LastVoting", "--n", "3", "--journal", "1ms");

        assertThat(ran.err())
                .isEqualTo("error: --journal is for virtual time only; use earshot simulate, or give --processes in its"
                        + " place, so that each process has a real journal\n");
    }

    @Tag("medium")
    @Test
    void a_run_in_one_jvm_takes_the_time_of_suspicion_and_one_on_processes_refuses_it() {
        String command = "run LastVoting --n 3 --crash p0 --timeout 1h --suspect-after 500ms";

        assertThat(Ran.in(folder, command.split(" ")).out()).contains(" decided=1 ");
        assertThat(Ran.in(folder, (command + " --processes").split(" ")).err())
                .isEqualTo("error: --suspect-after cannot be used with --processes, where members detect failures"
                        + " by heartbeats\n");
    }

    @Test
    void a_recorded_run_replays_to_the_same_states() {
        Ran ran = simulate("BenOr", "--n", "3", "--loss", "0.2", "--record", "kept/run.itf.json");
        assertThat(ran.out()).contains("\n  replay:  ./earshot replay kept/run.itf.json\n");

        Ran replay = Ran.in(folder, "replay", "kept/run.itf.json");

        assertThat(replay.exit()).isZero();
        assertThat(replay.out()).contains("same=true");
    }

    @Test
    void a_false_claim_ends_the_runs_with_one_that_replays() {
        Ran ran = simulate("FloodMin", "--n", "3", "-P", "f=1", "--loss", "0.5", "--synchronous", "--runs", "50");

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(ran.out())
                .startsWith("REFUTED  FloodMin.")
                .contains(
                        "breaks the assumption \"synchronous-crash(f)\"",
                        " in virtual time   FloodMin(f=1)   n=3, seed")
                .containsPattern("RESULT runs=[0-9]+ decided=[0-9]+ undecided=0 refuted=1 ");
        String file = ran.out().replaceAll("(?s).*\\./earshot replay (\\S+).*", "$1");
        assertThat(Ran.in(folder, "replay", file).exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void of_a_long_refutation_only_the_last_rounds_are_printed() throws IOException {
        String classes = Tutorial.compiled(folder, "MajorityVote", "decide\\(x\\)", "if (round() >= 150) decide(-1)");

        Ran ran = Ran.in(folder, "simulate", "tutorial.MajorityVote", "--n", "3", "--classpath", classes);

        assertThat(ran.out())
                .contains("n=3, 151 rounds", "  the last 100 rounds; replay shows all\n", "  52 Vote", "  151 Vote")
                .doesNotContain("  51 Vote");
    }

    @Tag("medium")
    @Test
    void code_that_is_no_function_of_its_state_is_refuted() throws IOException {
        String classes = Tutorial.compiled(
                folder, "MajorityVote", "decide\\(x\\)", "decide(x + (int) (System.nanoTime() % 1000))");

        Ran ran = Ran.in(
                folder,
                "simulate",
                "tutorial.MajorityVote",
                "--n",
                "3",
                "--inputs",
                "1,1,1",
                "--runs",
                "40",
                "--classpath",
                classes);

        assertThat(ran.out())
                .startsWith("REFUTED  MajorityVote.determinism   n=3, 1 round, in a run\n"
                        + "  the code is not a function of its state: after 1 round decision of p")
                .contains("simulate-MajorityVote-determinism.itf.json --classpath classes\n");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Test
    void what_is_not_decided_in_time_is_undecided() {
        Ran ran = simulate("LastVoting", "--n", "3", "--crash", "p0 + p1", "--limit", "2s");

        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.out())
                .contains("undecided: 1 run left a live process undecided after 2s of virtual time")
                .contains("RESULT runs=1 decided=0 undecided=1 refuted=0 rounds=8 ");
    }

    @Test
    void all_that_is_wrong_is_said_at_once() {
        Ran ran = simulate("LastVoting", "--n", "3", "--loss", "2", "--pause", "p7@1ms..2ms", "--order", "lifo");

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err().lines().map(line -> line.replaceFirst(";.*", "")))
                .containsExactly(
                        "error: --loss: a probability must be between 0 and 1, but is 2",
                        "error: --order: 'lifo' is not understood",
                        "error: --pause: p7 does not exist");
        assertThat(simulate("FloodMin", "--n", "3", "-P", "f=1").err()).contains("add --synchronous");
        assertThat(simulate("LastVoting", "--n", "3", "--inputs", "1,2").err()).contains("2 values for 3 processes");
    }

    @Test
    void json_has_the_setting_and_the_times() throws IOException {
        JsonNode json = new ObjectMapper()
                .readTree(simulate("LastVoting", "--n", "3", "--runs", "3", "--delay", "1ms", "--format", "json")
                        .out());

        assertThat(json.at("/result/decided").asInt()).isEqualTo(3);
        assertThat(json.at("/simulate/setting/delay").asText()).isEqualTo("1ms");
        assertThat(json.at("/simulate/decidedNanos/2").asLong()).isEqualTo(4_000_000);
        assertThat(json.at("/simulate/refutation").isNull()).isTrue();
    }
}
