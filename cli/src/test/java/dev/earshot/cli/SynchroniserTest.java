package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Swift rounds, synchronisers and learning timeouts, from the command line. */
@Tag("medium")
class SynchroniserTest {
    @TempDir
    Path folder;

    private Ran ask(String line) {
        return Ran.in(folder, line.split(" "));
    }

    private String linger(String wait) throws IOException {
        String source = Files.readString(Path.of("../docs/examples/experiments/Linger.java"))
                .replace("extra.toNanos()", wait);
        return " --classpath " + folder.relativize(Javac.compiled(folder, "Linger", source));
    }

    @Test
    void a_users_class_runs_simulated_and_on_akka_and_its_runs_replay() throws IOException {
        String options = " OneThirdRule --n 4 --inputs 1,1,1,1 --record r.json --synchroniser class:Linger(3ms)"
                + linger("extra.toNanos()");

        assertThat(ask("simulate" + options).out()).contains("p0  decided 1 after 1 round, at 8.000 ms");
        assertThat(ask("run" + options).exit()).isZero();
        assertThat(ask("replay r.json").out()).contains("same=true");
    }

    @Test
    void a_fault_of_the_synchroniser_refutes_nothing() throws IOException {
        Ran ran = ask("simulate OneThirdRule --n 4 --synchroniser class:Linger(3ms)" + linger("0"));

        assertThat(ran.err())
                .contains("the synchroniser Linger threw", "wakeAfter(0)")
                .doesNotContain("\tat ");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void signals_count_as_messages() {
        String line = "simulate OneThirdRule --n 4 --inputs 1,1,1,1 --close timeout-only --synchroniser ";

        assertThat(ask(line + "broadcast").out())
                .contains("at 105.000 ms")
                .containsPattern("messages=(2[4-9]|[3-9]\\d) ");
    }

    @Test
    @Tag("slow")
    void signals_cross_the_wire() {
        Ran ran =
                ask("run OneThirdRule --n 2 --processes --close timeout-only --timeout 50ms --synchroniser broadcast");

        assertThat(ran.exit()).as(ran.both()).isZero();
    }

    @Test
    void a_detour_that_is_faster_than_a_link_costs_no_timeout() {
        String line = "simulate Paxos --n 5 --timeout 1s --delay 5ms+p0->p2_20ms+p0->p3_20ms+p0->p4_20ms --catch-up ";
        for (String rule : List.of("swift", "first")) {
            Ran ran = Ran.in(
                    folder,
                    Stream.of((line + rule).split(" "))
                            .map(word -> word.replace("_", " ").replace("+", " + "))
                            .toArray(String[]::new));
            assertThat(ran.out()).contains("by timeout");
            assertThat(ran.out().contains(", 0 by timeout")).isEqualTo(rule.equals("swift"));
        }
    }

    @Test
    void late_starts_and_skewed_delays_cost_no_timeout() throws IOException {
        Files.writeString(folder.resolve("e.yaml"), """
                protocol: Paxos
                n: 4
                delay: exponential(1ms, mean 20ms)
                start: spread(20ms)
                timeout: 10s
                instances: 500
                limit: 10000s
                repetitions: 1
                """);

        assertThat(ask("experiment e.yaml --out out").exit()).isZero();
        assertThat(timeoutsOfFirstRun()).isZero();
    }

    @Test
    void phi_with_threshold_one_expires_in_a_tenth_of_the_last_rounds() throws IOException {
        Files.writeString(folder.resolve("e.yaml"), """
                protocol: Toy(k=1)
                n: 2
                delay: log-normal(median 20ms, sigma 0.1)
                timeout: phi(threshold 1, window 100, deviation 1us, most 1s)
                warm-up: 0
                instances: 1000
                repetitions: 1
                """);

        assertThat(ask("experiment e.yaml --out out --classpath "
                                + folder.relativize(Javac.compiled(folder, "Toy", PlantedClaim.ALGORITHM)))
                        .exit())
                .isZero();
        assertThat(timeoutsOfFirstRun()).isBetween(140, 280);
    }

    private int timeoutsOfFirstRun() throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("out/runs.csv"));
        int column = List.of(lines.get(0).split(",")).indexOf("closed_timeout");
        return Integer.parseInt(lines.get(1).replaceAll("\"[^\"]*\"", "").split(",", -1)[column]);
    }
}
