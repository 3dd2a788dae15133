package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A study says how much the runtime helped, and measures the rounds alone if it is asked to. */
class RuntimeHelpTest {
    private static final String PLAIN = "; to measure it without help, use --set rules=plain";
    private static final String FELL_BACK = " had help from the runtime: 4 instances fell back to timed rounds";

    @TempDir
    Path folder;

    /** Decides in the first round in which it hears more than two thirds. */
    public static class Unclaimed extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return 3 * in.size() > 2 * n();
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!decided() && enough(in)) {
                    decide(0);
                }
            }
        }
    }

    /** The same rounds, with the claims that let results be told. */
    public static final class Claimed extends Unclaimed {
        static final class Claims implements Specification<Claimed> {
            @Override
            public void specify(Spec<Claimed> spec) {
                spec.property("agreement", Consensus.agreement());
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }

    /** The timeout is below the round trip of 180 ms, so only timed rounds decide. */
    private Study belowTheRoundTrip() {
        return Study.in(folder, "protocol=LastVoting", "n=5", "delay=90ms", "timeout=120ms")
                .with("rules=0.6", "limit=10s", "repetitions=4");
    }

    private Study lossy() {
        return Study.in(folder, "protocol=" + Unclaimed.class.getName() + "," + Claimed.class.getName())
                .with("n=4", "delay=2ms", "timeout=10ms", "random-numbers=shared");
    }

    @Test
    void simulated_runs_say_how_many_fell_back() {
        String command = "simulate LastVoting --n 5 --delay 90ms --timeout 120ms --runs 2 --limit 5s --rules ";

        assertThat(Ran.in(folder, (command + "0.6").split(" ")).out())
                .contains("  fallback: 2 instances fell back to timed rounds\n", " decided=2 ", " fell_back=2");
        assertThat(Ran.in(folder, (command + "0.6-fallback").split(" ")).out())
                .contains(" decided=0 ")
                .doesNotContain("fallback:", "fell_back");
    }

    @Tag("medium")
    @Test
    void the_table_the_files_and_the_report_count_them_also_after_resuming() throws IOException {
        Study study = belowTheRoundTrip().with("timeout=120ms,190ms");

        Ran ran = study.run("--out", "e");

        assertThat(ran.out())
                .contains("  fell back", "  4 of 4", "  0 of 4", "  fallback: 4 instances fell back to timed rounds\n")
                .contains(" refuted=0 fell_back=4");
        assertThat(Files.readAllLines(folder.resolve("e/runs.csv")))
                .map(row -> row.substring(row.lastIndexOf(',') + 1))
                .containsExactly("fell_back", "1", "1", "1", "1", "0", "0", "0", "0");
        assertThat(folder.resolve("e/report.html"))
                .content()
                .contains("fallback: 4 instances", "<td>4 of 4</td>")
                .doesNotContain("warning:");
        assertThat(study.run("--out", "e").out()).isEqualTo(ran.out());
    }

    @Tag("medium")
    @Test
    void a_ranking_warns_if_the_fastest_setting_had_help() {
        belowTheRoundTrip().with("timeout=120ms,170ms").run("--out", "e");

        assertThat(folder.resolve("e/report.html"))
                .content()
                .containsPattern("warning: the fastest setting \\(.*120ms\\)" + FELL_BACK + ".*" + PLAIN);
    }

    @Tag("medium")
    @Test
    void tuning_warns_only_if_the_winner_had_help() {
        Study study = belowTheRoundTrip();

        assertThat(study.run("tune", "--over", "timeout=110ms..170ms").out())
                .containsPattern(
                        "  warning: [0-9.]+ms had help from the runtime: [0-9]+ instances fell back.*" + PLAIN);
        assertThat(study.run("tune", "--over", "timeout=150ms..400ms").out())
                .contains("  fallback: ", "  best: ")
                .doesNotContain("warning:");
    }

    @Tag("medium")
    @Test
    void a_comparison_warns_of_the_help_of_the_side_that_it_favours() {
        belowTheRoundTrip().run("--out", "helped");
        belowTheRoundTrip().with("timeout=190ms").run("--out", "quick");
        belowTheRoundTrip().with("timeout=170ms").run("--out", "slow");

        assertThat(compared("slow", "helped"))
                .contains("better", "  warning: the second" + FELL_BACK, "  the first" + FELL_BACK);
        assertThat(compared("helped", "slow"))
                .contains("worse", "  warning: the first" + FELL_BACK, "  the second" + FELL_BACK);
        assertThat(compared("helped", "quick"))
                .contains("better", "  the first" + FELL_BACK)
                .doesNotContain("warning:");
    }

    private String compared(String first, String second) {
        return Ran.in(folder, "experiment", "compare", first, second, "--ignore", "timeout")
                .out();
    }

    /** A process hears two of three others with probability 1/2, and the last of four such processes counts. */
    @Tag("medium")
    @Test
    void plain_rounds_take_as_long_as_lock_step_rounds_whatever_the_claims_are() throws IOException {
        double rounds = IntStream.range(0, 60)
                .mapToDouble(r -> 1 - Math.pow(1 - Math.pow(0.5, r), 4))
                .sum();
        double standardError = 17.4 / Math.sqrt(400);

        JsonNode cells = lossy().with(
                        "loss=0.5", "close=timeout-only", "catch-up=never", "rules=plain", "repetitions=400")
                .cells();

        assertThat(cells).hasSize(2).allSatisfy(cell -> {
            assertThat(cell.get("decided").asInt()).isEqualTo(400);
            assertThat(Study.mean(cell)).isCloseTo(10 * rounds, within(3 * standardError));
        });
    }

    @Tag("medium")
    @Test
    void claims_change_the_latency_only_through_telling() throws IOException {
        JsonNode cells = lossy().with("loss=0.7", "rules=plain,0.6 - telling,0.6", "repetitions=30")
                .cells();

        assertThat(cells.get(3).get("instance_latency_ns"))
                .isEqualTo(cells.get(0).get("instance_latency_ns"));
        assertThat(cells.get(4).get("instance_latency_ns"))
                .isEqualTo(cells.get(1).get("instance_latency_ns"));
        assertThat(Study.mean(cells.get(5))).isLessThan(Study.mean(cells.get(2)));
        assertThat(cells.get(5).at("/origins/told/results").asInt()).isPositive();
    }

    /** The first timeouts are far below the delay, so the instance takes more than ten of them on any machine. */
    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"akka", "processes"})
    void runs_in_real_time_count_them(String engine) throws IOException {
        JsonNode cells = Study.in(folder, "protocol=LastVoting", "n=2", "delay=200ms", "timeout=backoff(5ms, 2, 5s)")
                .with("rules=0.6", "limit=5m", "repetitions=1", "engine=" + engine)
                .cells();

        assertThat(cells.at("/0/origins/fell_back").asInt()).isEqualTo(1);
    }
}
