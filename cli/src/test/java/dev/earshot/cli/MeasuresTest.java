package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures that code records, from the call to the figure. */
@Tag("medium")
class MeasuresTest {
    private static final String BEAT = Beat.class.getName();

    @TempDir
    Path folder;

    /** All decide 0 after one round. */
    public static final class Beat extends DecidingProcess<Integer, Integer> {
        @Parameter("what is wrong with its measures, or 0")
        final int mistake;

        Beat(int mistake) {
            this.mistake = mistake;
        }

        @Override
        protected void init(Integer input) {
            recordEvent("starts", () -> true);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (mistake == 1) {
                    recordEvent("sent", () -> true);
                }
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!decided()) {
                    recordEvent("late", () -> position() == 0 && !in.isComplete());
                    recordValue(
                            "place", () -> mistake == 2 ? Double.NaN : mistake == 3 ? 1 / (3 - mistake) : position());
                    decide(0);
                }
                if (mistake == 4) {
                    recordEvent("=1+1", () -> true);
                } else if (mistake == 5) {
                    recordEvent("place", () -> true);
                } else if (mistake == 6) {
                    recordEvent("timed-out", () -> true);
                } else if (mistake == 7) {
                    recordEvent("heads", () -> coin());
                } else if (mistake == 8) {
                    recordEvent("either", () -> true);
                } else if (mistake == 9) {
                    recordValue("either", () -> 1);
                }
            }
        }

        static final class Claims implements Specification<Beat> {
            @Override
            public void specify(Spec<Beat> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    /** Gives 10 ms, and records whether the process coordinates. */
    public record Asking(Context context) implements TimeoutPolicy {
        @Override
        public Timeouts forProcess(int n, int roundsPerPhase) {
            return (kind, expired) -> {
                context.recordValue("coordinates", context.coordinates() ? 1 : 0);
                return 10_000_000;
            };
        }
    }

    private Ran run(String... args) {
        return Ran.in(folder, args);
    }

    /** Writes a study of two processes; later lines replace earlier ones with the same key. */
    private String study(String... lines) throws IOException {
        List<String> all = Stream.concat(
                        Stream.of(
                                        "experiment: s",
                                        "protocol: " + BEAT + "(mistake=0)",
                                        "n: 2",
                                        "timeout: 20ms",
                                        "delay: exponential(0ms, mean 20ms)",
                                        "load: every(1s)",
                                        "catch-up: never",
                                        "rules: plain + quiet",
                                        "instances: 200",
                                        "repetitions: 5")
                                .filter(usual -> Stream.of(lines).noneMatch(it -> it.startsWith(usual.split(" ")[0]))),
                        Stream.of(lines))
                .toList();
        return Files.write(folder.resolve("s.yaml"), all).toString();
    }

    private JsonNode cells(String out, String... lines) throws IOException {
        Ran ran = run("experiment", study(lines), "--out", out);
        assertThat(ran.exit()).as(ran.both()).isZero();
        return new ObjectMapper()
                .readTree(folder.resolve(out + "/summary.json").toFile())
                .at("/experiment/cells");
    }

    private static double figure(JsonNode cell, String measure, String bound) {
        return cell.get("measures").get(measure).get(bound).asDouble();
    }

    @Test
    void a_call_counts_once_whether_or_not_the_monitor_executes_it_again() throws IOException {
        for (JsonNode cell : cells("out", "monitor: [1%, 100%]", "warm-up: 50")) {
            assertThat(figure(cell, "starts", "estimate")).isEqualTo(2);
            assertThat(figure(cell, "place", "estimate")).isEqualTo(0.5);
            assertThat(figure(cell, "timeout-ms", "estimate")).isEqualTo(20);
        }
    }

    @Test
    void a_rate_is_that_of_the_formula_and_one_without_events_still_has_an_upper_bound() throws IOException {
        JsonNode cells = cells("out", "timeout: [20ms, 900ms]");

        assertThat(Math.exp(-1)).isBetween(figure(cells.get(0), "late", "low"), figure(cells.get(0), "late", "high"));
        assertThat(figure(cells.get(0), "timed-out.Listen", "estimate")).isCloseTo(Math.exp(-1), within(0.05));
        assertThat(figure(cells.get(1), "late", "estimate")).isZero();
        assertThat(figure(cells.get(1), "late", "high")).isCloseTo(-Math.log(0.025) / 1000, within(1e-5));
    }

    @Test
    void a_measure_is_the_goal_of_a_study_a_comparison_and_a_search_and_survives_resuming() throws IOException {
        String[] lines = {"timeout: [20ms, 60ms]", "goal: measure:late", "plot-x: measure:timeout-ms"};
        JsonNode first = cells("out", lines);

        assertThat(cells("out", lines)).isEqualTo(first);
        assertThat(folder.resolve("out/runs.csv")).content().contains(",measure:late,");
        assertThat(folder.resolve("out/plots/main.svg")).content().contains(">late");

        cells("long", "timeout: 60ms");
        cells("short", "timeout: 20ms");
        Ran compared = run("experiment", "compare", "long", "short", "--goal", "measure:late", "--ignore", "timeout");
        assertThat(compared.out()).as(compared.both()).contains("measure:late");
        assertThat(compared.exit()).isEqualTo(1);

        Ran tuned = run("experiment", "tune", study(lines));
        assertThat(tuned.out()).as(tuned.both()).contains("60ms", "measure:late");
    }

    @Test
    void a_measure_of_runs_that_do_not_finish_is_marked_and_has_no_interval() throws IOException {
        Ran ran = run("experiment", study("timeout: 10s", "limit: 20ms", "instances: 20"), "--out", "out");

        assertThat(ran.out()).containsPattern(" [0-9.]+\\? ").contains("? too few runs finish, so the measure lacks");
    }

    @Test
    void events_are_not_compared_with_values() throws IOException {
        cells("events", "protocol: " + BEAT + "(mistake=8)");
        cells("values", "protocol: " + BEAT + "(mistake=9)");

        Ran ran = run("experiment", "compare", "events", "values", "--goal", "measure:either", "--ignore", "protocol");

        assertThat(ran.err()).contains("counts measure:either as an event, and the other records it as a value");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void a_goal_that_nothing_records_ranks_nothing_and_names_what_was_recorded() throws IOException {
        Ran ran = run("experiment", study("timeout: [20ms, 60ms]", "goal: measure:lat"), "--out", "out");

        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.both()).contains("measure:lat", "measure:late");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | record it in init or update
            2 | record only finite numbers
            3 | its lambda threw ArithmeticException
            4 | cannot have that name
            5 | both as a value and as an event
            6 | Earshot records itself
            7 | its lambda threw
            """)
    void a_measure_that_would_mislead_is_refused(int mistake, String cause) throws IOException {
        Ran ran = run(
                "experiment", study("protocol: " + BEAT + "(mistake=" + mistake + ")", "instances: 2"), "--out", "out");

        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.err()).contains("the measure", cause);
    }

    @Test
    void a_policy_learns_whether_its_process_coordinates_where_the_algorithm_has_coordinators() throws IOException {
        String policy = "timeout: class:" + Asking.class.getName();
        Files.writeString(
                folder.resolve("c.yaml"),
                "experiment: c\nprotocol: LastVoting\nn: 4\ndelay: 1ms\ninstances: 40\nrepetitions: 2\n" + policy);
        run("experiment", "c.yaml", "--out", "out");
        JsonNode summary =
                new ObjectMapper().readTree(folder.resolve("out/summary.json").toFile());

        assertThat(figure(summary.at("/experiment/cells/0"), "coordinates", "estimate"))
                .isBetween(0.1, 0.5);
        assertThat(run("experiment", study(policy), "--out", "other").err()).contains("CoordinatedProcess");
    }

    @Test
    void proofs_searches_and_simulations_leave_the_calls_out() {
        // the lambdas have a floating-point number, a division by zero and a coin
        for (String mistake : List.of("mistake=3", "mistake=7")) {
            Ran explored = run("explore", BEAT, "--n", "2", "-P", mistake);
            Ran simulated = run("simulate", BEAT, "--n", "2", "-P", mistake, "--runs", "5");

            assertThat(explored.exit()).as(explored.both()).isZero();
            assertThat(simulated.exit()).as(simulated.both()).isZero();
        }
        Ran verified = Ran.onToy(folder, "verify", BEAT);

        assertThat(verified.exit()).as(verified.both()).isZero();
    }
}
