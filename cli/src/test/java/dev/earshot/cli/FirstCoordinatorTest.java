package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader that rotates or lasts, in the example {@code leaders.yaml} and beside it. */
@NullMarked
@Tag("medium")
class FirstCoordinatorTest {
    /** Each process decides who leads. The placeholder is the body of its claims. */
    private static final String NAMING = """
            import dev.earshot.specs.*;
            import java.util.List;

            public final class Naming extends DecidingProcess<Integer, Integer> {
                boolean isLedByP2;

                @Override protected void init(Integer input) {}

                @Override protected List<Round<?>> rounds() { return List.of(new Name()); }

                final class Name extends Round<Integer> {
                    @Override public void send(Outbox<Integer> out) { out.broadcast(0); }

                    @Override public void update(Mailbox<Integer> in) {
                        isLedByP2 = rotating(3 * n()) == inTurn(2);
                        decide(0);
                    }
                }

                static final class Claims implements Specification<Naming> {
                    @Override public void specify(Spec<Naming> spec) { %s }
                }
            }
            """;

    @TempDir
    Path folder;

    private Ran leaders(String... settings) {
        String file = Repository.root()
                .resolve("docs/examples/experiments/leaders.yaml")
                .toString();
        return Ran.in(
                folder,
                Stream.of(
                                Stream.of("experiment", file, "--out=o", "--set=rows=instances"),
                                Stream.of("--set=timeout=100ms", "--set=instances=12", "--set=repetitions=1"),
                                Stream.of(settings).map(setting -> "--set=" + setting))
                        .flatMap(arguments -> arguments)
                        .toArray(String[]::new));
    }

    /** The instances of a setting that took longer than the timeout. */
    private List<Integer> slow(int setting) throws IOException {
        return Files.readAllLines(folder.resolve("o/instances.csv")).stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .filter(row -> row[0].equals(Integer.toString(setting)) && Double.parseDouble(row[4]) > 100e6)
                .map(row -> Integer.valueOf(row[2]))
                .toList();
    }

    @Test
    void a_crashed_leader_costs_every_instance_if_fixed_one_in_n_if_it_rotates_and_one_if_it_lasts()
            throws IOException {
        Ran ran = leaders();

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(slow(0)).isEqualTo(IntStream.rangeClosed(1, 12).boxed().toList());
        assertThat(slow(1)).containsExactly(1, 6, 11);
        assertThat(slow(2)).containsExactly(1);
    }

    @Test
    void the_leader_that_has_taken_over_is_replaced_in_its_turn() throws IOException {
        Ran ran = leaders("crash=p0 + p1 + p3", "n=7");

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(slow(1)).containsExactly(1, 2, 4, 8, 9, 11);
        assertThat(slow(2)).containsExactly(1);
    }

    @Test
    void the_adversary_attacks_the_coordinator_of_each_instance() throws IOException {
        Ran ran = leaders("crash=none", "adversary=coordinator(cut, phases 1)");

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(List.of(slow(0), slow(1), slow(2)))
                .allSatisfy(slow -> assertThat(slow).hasSize(12));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "default"})
    void the_monitor_agrees_with_processes_that_lose_messages_and_restart(String rules) {
        Ran ran = leaders(
                "rules=" + rules,
                "warm-up=0",
                "loss=0.1",
                "journal=1ms",
                "load=window(3)",
                "instances=40",
                "crash=random(every 400ms, lasting 50ms)");

        assertThat(ran.out()).as(ran.err()).contains("instances=120 decided=120 undecided=0 refuted=0");
    }

    @ParameterizedTest
    @CsvSource({"akka", "processes"})
    void the_other_engines_refuse_it(String engine) {
        Ran ran = leaders("engine=" + engine);

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err())
                .contains("in real time every instance begins with p0; leave first-coordinator out, or use the engine"
                        + " simulated");
    }

    @Test
    void a_run_that_is_too_short_for_a_turn_of_each_process_is_refused() {
        Ran ran = leaders("instances=4");

        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.err()).contains("first-coordinator needs at least 5 instances in a run");
    }

    @Test
    void a_leader_cannot_last_if_the_phase_does_not_name_it() throws IOException {
        Ran ran = naming("last", "");

        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.err()).contains("Naming asks for other coordinators than that of the phase");
    }

    private Ran naming(String claims) throws IOException {
        return naming("next", claims);
    }

    private Ran naming(String first, String claims) throws IOException {
        Files.writeString(folder.resolve("Naming.java"), NAMING.formatted(claims));
        return Ran.in(
                folder,
                "experiment",
                "--set=protocol=Naming.java",
                "--set=first-coordinator=" + first,
                "--set=n=3",
                "--set=instances=3",
                "--set=repetitions=1",
                "--out=o");
    }

    @Test
    void an_algorithm_that_asks_for_no_coordinator_is_refused() {
        for (String first : List.of("next", "last")) {
            Ran ran = Ran.in(
                    folder,
                    "experiment",
                    "--set=protocol=OneThirdRule",
                    "--set=first-coordinator=" + first,
                    "--set=instances=10",
                    "--out=" + first);

            assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
            assertThat(ran.err()).contains("OneThirdRule calls neither coord() nor rotating()");
        }
    }

    @Test
    void a_violation_under_another_first_coordinator_is_recorded_and_replays() throws IOException {
        Ran ran = naming("spec.property(\"p2 never leads\", g -> g.forAll(p -> !p.isLedByP2));");

        assertThat(ran.exit()).as(ran.both()).isEqualTo(1);
        Path trace;
        try (Stream<Path> files = Files.walk(folder)) {
            trace = files.filter(it -> it.toString().endsWith(".itf.json"))
                    .findFirst()
                    .orElseThrow();
        }
        Ran replayed = Ran.in(folder, "replay", trace.toString(), "Naming.java");
        assertThat(replayed.exit()).as(replayed.both()).isEqualTo(1);
        assertThat(replayed.out()).contains("p2 never leads");
    }

    @Test
    void a_first_coordinator_that_a_precondition_excludes_is_refused() throws IOException {
        Ran ran = naming("spec.given(\"p0 leads\", g -> g.forAll(p -> p.rotating(0) == p.inTurn(0)));");

        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.err())
                .contains("Naming cannot begin with the coordinator p1, since \"p0 leads\" would not hold; leave"
                        + " first-coordinator out");
    }

    @Test
    void the_figure_has_the_words_of_the_study_and_is_its_only_plot() {
        Ran ran = leaders("x-label=patience", "timeout=100ms,200ms");

        assertThat(ran.out()).contains("figure:  o/plots/main.svg");
        assertThat(folder.resolve("o/plots/main.svg"))
                .content()
                .contains(">fixed leader<", ">rotating leader<", ">lasting leader<", ">patience", "of 100 instances")
                .doesNotContain("first-coordinator=");
        assertThat(folder.resolve("o/plots/main.csv")).content().contains("first-coordinator=next");
        assertThat(folder.resolve("o/plots").toFile().list()).containsOnly("main.svg", "main.csv");
    }

    @Test
    void further_plots_are_drawn_on_demand_and_then_stay() {
        leaders();

        leaders("plots=all");
        leaders();

        assertThat(folder.resolve("o/plots/rounds.svg")).content().contains("lasting leader");
    }

    @Test
    void words_for_a_label_that_no_plot_has_are_refused() {
        assertThat(leaders("legend=first-coordinator=lst as lasting").err())
                .startsWith(
                        "error: --set: legend: no line or panel has the label 'first-coordinator=lst'; the labels are ")
                .contains("'first-coordinator=last'");
    }
}
