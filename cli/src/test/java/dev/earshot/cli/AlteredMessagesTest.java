package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each command makes of messages that arrive altered: it follows them or refuses. */
class AlteredMessagesTest {
    @TempDir
    Path folder;

    private String classes;

    @BeforeEach
    void compile() throws IOException {
        classes = Tutorial.compiled(folder, "AlteredVote");
    }

    private Ran earshot(String... arguments) {
        return Ran.in(folder, arguments);
    }

    private Ran vote(String command, int altered, int tolerated, String... more) {
        Stream<String> arguments = Stream.of(
                command,
                "tutorial.AlteredVote",
                "--classpath",
                classes,
                "--n",
                "5",
                "-P",
                "altered=" + altered,
                "-P",
                "tolerated=" + tolerated);
        return earshot(Stream.concat(arguments, Stream.of(more)).toArray(String[]::new));
    }

    @Tag("medium")
    @Test
    void thresholds_that_tolerate_them_hold_in_all_runs_and_in_samples() {
        assertThat(vote("explore", 1, 1).exit()).isZero();
        assertThat(vote("sample", 1, 1).exit()).isZero();
    }

    @Test
    void a_run_that_they_break_is_replayed_in_lock_step_and_refused_on_akka() {
        Ran explored = vote("explore", 1, 0, "--claim", "agreement");
        assertThat(explored.exit()).isEqualTo(1);
        assertThat(explored.both()).contains("got p0; p1 altered to 0");
        String run = "target/earshot/explore-AlteredVote-agreement.itf.json";

        assertThat(earshot("replay", run, "--classpath", classes).both())
                .contains("got p0; p1 altered to 0")
                .contains("same=true");
        Ran akka = earshot("replay", run, "--classpath", classes, "--on", "akka");

        assertThat(akka.both())
                .isEqualTo("error: '" + run
                        + "' cannot be replayed on Akka: in round 1 the run alters messages, which a replay on"
                        + " Akka cannot do; replay it in lock-step\n");
        assertThat(akka.exit()).isEqualTo(3);
    }

    @Test
    void what_alters_no_message_is_not_run_for_an_algorithm_that_is_made_for_them() {
        for (String command : new String[] {"run", "simulate"}) {
            Ran ran = vote(command, 1, 1, "--synchronous");

            assertThat(ran.both())
                    .isEqualTo(
                            "error: AlteredVote is designed for altered messages, but none would be altered here;"
                                    + " add an adversary, such as --adversary 'liars(p0)', or use earshot sample or earshot explore\n");
            assertThat(ran.exit()).isEqualTo(3);
        }
        Ran experiment = earshot(
                "experiment",
                "--classpath",
                classes,
                "--set",
                "protocol=tutorial.AlteredVote(altered=1, tolerated=1)",
                "--set",
                "n=5",
                "--set",
                "synchrony=acknowledged");
        assertThat(experiment.both()).contains("AlteredVote is designed for altered messages");
        assertThat(experiment.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void one_liar_breaks_what_tolerates_none_by_a_run_that_is_replayed() {
        String[] lying = {"--adversary", "liars(p0)", "--runs", "300", "--loss", "0.2", "--record", "lied.json"};
        assertThat(vote("simulate", 1, 1, lying).out()).contains("refuted=0").doesNotContain("decided=0 undecided");

        Ran ran = vote("simulate", 1, 0, lying);

        assertThat(ran.exit()).isOne();
        assertThat(earshot("replay", "lied.json", "--classpath", classes).out())
                .contains("p0 altered to ", "refuted=1", "same=true");
    }

    @Tag("medium")
    @Test
    void lies_are_recorded_as_they_were_used_where_copies_differ() {
        for (String command : new String[] {"run --instances", "simulate --runs"}) {
            Ran ran = earshot((command
                            + " 50 PhaseKing --n 5 --synchronous --adversary liars(p0) --duplication 0.5 --delay uniform(1ms,5ms) --timeout 1m --limit 10m --catch-up never --record lied.json")
                    .split(" "));

            assertThat(ran.both()).contains("decided=50 undecided=0 refuted=0");
            assertThat(earshot("replay", "lied.json").out()).contains("same=true");
        }
    }

    @Test
    void nobody_lies_to_an_algorithm_that_claims_nothing_of_that() {
        assertThat(earshot("simulate", "LastVoting", "--n", "3", "--adversary", "liars(p0)")
                        .err())
                .contains("LastVoting has no claims about runs with altered messages");
    }

    @Tag("medium")
    @Test
    void lies_inside_trees_are_told_in_runs_and_replayed() {
        for (String command : new String[] {"run --instances", "simulate --runs"}) {
            Ran ran = earshot((command
                            + " 5 EIGByz --n 4 --synchronous --adversary liars(p0) --timeout 1m --limit 10m --catch-up never --record lied.json")
                    .split(" "));

            assertThat(ran.both()).contains("decided=5 undecided=0 refuted=0");
            assertThat(earshot("replay", "lied.json").out()).contains("p0 altered to [", "same=true");
        }
    }
}
