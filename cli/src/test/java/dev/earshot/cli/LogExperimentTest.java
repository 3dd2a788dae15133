package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogExperimentTest {
    private static final Path LAST_VOTING =
            Path.of("../protocols/src/main/java/dev/earshot/protocols/consensus/LastVoting.java");

    @TempDir
    Path folder;

    private Ran experiment(String arguments) {
        return Ran.in(folder, ("log experiment " + arguments).split(" "));
    }

    /** The cells of one run of each protocol, as in {@code SlotPaxos p50_ms}. */
    private Map<String, Double> measured(String arguments) throws IOException {
        Ran ran = experiment(arguments + " --runs 1 --csv runs.csv");
        assertThat(ran.exit()).as(ran.both()).isZero();
        List<String> lines = Files.readAllLines(folder.resolve("runs.csv"));
        String[] columns = lines.get(0).split(",", -1);
        Map<String, Double> cells = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] row = line.replace("inf", "Infinity").split(",", -1);
            for (int i = 1; i < columns.length; i++) {
                cells.put(row[0] + " " + columns[i], Double.valueOf(row[i]));
            }
        }
        return cells;
    }

    private void refused(String arguments, String message) {
        Ran ran = experiment(arguments);

        assertThat(ran.err()).isEqualTo("error: " + message + "\n");
        assertThat(ran.out()).isEmpty();
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void with_constant_times_the_figures_are_those_of_the_protocols_on_paper() throws IOException {
        Map<String, Double> cells = measured("LastVoting --delay 5ms --sync none --load sequential --duration 1s");
        Map<String, Double> synced = measured("--delay 5ms --sync 2ms --load window(10) --duration 1200ms");

        assertThat(cells)
                .containsEntry("SlotPaxos p50_ms", 10.0)
                .containsEntry("SlotPaxos commands_per_s", 100.0)
                .containsEntry("SlotPaxos syncs_per_command", 0.0)
                .containsEntry("SlotPaxos without_leader_ms", 0.0)
                .containsEntry("LastVoting p50_ms", 20.0);
        // two proposals and two acknowledgements, and eight heartbeats a second on each of six links, with replies
        assertThat(cells.get("SlotPaxos messages_per_command")).isBetween(4.0, 5.0);
        assertThat(synced).containsEntry("SlotPaxos p50_ms", 12.0);
        assertThat(synced.get("SlotPaxos syncs_per_command")).isCloseTo(0.3, within(0.05));
    }

    @Test
    void after_a_crash_the_default_has_a_new_leader_and_one_third_rule_among_three_has_none() throws IOException {
        Map<String, Double> cells =
                measured("OneThirdRule --timeout 100ms --crash-leader 100ms --duration 500ms --load rate(50/s)");

        assertThat(cells.get("SlotPaxos without_leader_ms")).isBetween(80.0, 200.0);
        assertThat(cells.get("SlotPaxos max_ms")).isLessThan(200.0);
        assertThat(cells)
                .containsEntry("OneThirdRule without_leader_ms", 400.0)
                .containsEntry("OneThirdRule max_ms", Double.POSITIVE_INFINITY);
    }

    @Test
    void a_seed_gives_the_same_table_and_a_delay_file_is_read() throws IOException {
        Files.writeString(folder.resolve("delays.txt"), "one way\n2\n1\n9\n");
        String arguments = "--delay measured(delays.txt,ms) --loss 0.01 --duration 100ms --runs 6 --seed ";

        Ran ran = experiment(arguments + 1);

        assertThat(ran.err()).startsWith("read delays.txt");
        assertThat(ran.out())
                .containsPattern("latency p50, ms +SlotPaxos +[0-9.]+ +[0-9.]+ to [0-9.]+\n")
                .isEqualTo(experiment(arguments + 1).out());
        assertThat(ran.out().lines().skip(1).toList())
                .isNotEqualTo(experiment(arguments + 7).out().lines().skip(1).toList());
    }

    @Tag("heavy")
    @Test
    void a_users_variant_is_compared_and_one_that_splits_the_log_is_refuted() throws IOException {
        String source = Files.readString(LAST_VOTING).replace("dev.earshot.protocols.consensus", "dev.you");
        Javac.compiled(folder, "dev.you.Mine", source.replace("LastVoting", "Mine"));
        Javac.compiled(
                folder,
                "dev.you.Hasty",
                source.replace("LastVoting", "Hasty").replace("x = input;", "x = input; decide(x);"));

        Map<String, Double> cells = measured("Mine LastVoting --classpath classes --duration 100ms");
        Ran hasty = experiment(
                "Hasty --classpath classes --timeout 50ms --loss 0.4 --crash-leader 50ms --duration 100ms --allow-refuted");
        Ran refused = experiment("Hasty --classpath classes");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.out())
                .isEqualTo("REFUTED: a run breaks a claim of Hasty, so no log is started with it;"
                        + " fix it, or give --allow-refuted\n");
        assertThat(refused.err()).contains("agreement", "p1");
        assertThat(hasty.err()).contains("warning: Hasty is refuted");

        assertThat(cells.get("Mine p50_ms"))
                .isEqualTo(cells.get("LastVoting p50_ms"))
                .isGreaterThan(cells.get("SlotPaxos p50_ms"));
        assertThat(hasty.out())
                .matches("REFUTED: with Hasty and seed \\d+, members apply different batches in slot \\d+;"
                        + " verify the algorithm to see why\n");
        assertThat(hasty.exit()).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void a_copy_of_the_default_protocol_has_its_figures() throws IOException {
        Path original = Path.of("../replicated-log/src/main/java/dev/earshot/log/protocol/SlotPaxos.java");
        Javac.compiled(
                folder,
                "dev.you.Copy",
                Files.readString(original)
                        .replace("dev.earshot.log.protocol", "dev.you")
                        .replace("SlotPaxos", "Copy"));

        Map<String, Double> cells = measured("Copy --classpath classes --duration 500ms");

        cells.forEach((cell, value) -> assertThat(cells).containsEntry(cell.replace("SlotPaxos", "Copy"), value));
    }

    @Test
    void each_protocol_is_also_compared_with_the_default_on_the_same_paths() {
        assertThat(experiment("OneThirdRule --delay 5ms --sync 1ms --load sequential --duration 200ms --runs 1")
                        .out())
                .contains("with equal paths")
                .containsPattern("latency p50, ms +SlotPaxos +11\\b.*\n.*\n +SlotPaxos as OneThirdRule +13\\b")
                .containsPattern(
                        "\nOneThirdRule +reads without writes\nSlotPaxos as OneThirdRule +reads without writes\n");
    }

    @Tag("medium")
    @Test
    void bad_input_is_refused() {
        refused("--n 65", "--n 65 is too many: the limit is 64");
        refused("--runs 10001", "--runs 10001 is too many: the limit is 10000");
        refused(
                "--seed 9223372036854775807",
                "--seed 9223372036854775807 is too large for 10 consecutive seeds; give a smaller one");
        refused("--timeout 1ms", "--timeout must be from 10ms to 60m");
        refused("--duration 0s", "--duration must be from 1ms to 1440m");
        refused(
                "--crash-leader 5s",
                "--crash-leader is not before the end of a run; give an earlier time, or a longer --duration");
        refused("--csv no/runs.csv", "--csv no/runs.csv cannot be written; name a file in a folder that exists");
        refused(
                "--loss 1",
                "the members do not bootstrap the log within 100 timeouts; lower --loss or --delay, or raise --timeout");
        refused(
                "--load window(2000000)",
                "a run has more than 1000000 commands, which is the limit; shorten --duration, lower --load, or give"
                        + " --delay or --sync more time");
        refused(
                "--delay none --sync none --load sequential",
                "commands take no time, so a run would never end; give --delay or --sync some time, or --load a rate");
        assertThat(experiment("UniformVoting").err())
                .startsWith("error: UniformVoting cannot decide the slots of a log");
        assertThat(experiment("--sync lan").err()).startsWith("error: --sync");
    }
}
