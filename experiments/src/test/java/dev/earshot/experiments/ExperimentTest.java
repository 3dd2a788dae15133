package dev.earshot.experiments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentTest {
    /** Of the first keys only, at their defaults. */
    private static final long SEED = -3539686534381131192L;

    @TempDir
    Path folder;

    @Test
    void a_grid_has_every_combination_of_the_values_given() {
        Experiment experiment = Toys.read("""
                experiment: small
                protocol: [ToyLastVoting, ToyOneThirdRule]
                n: [3, 4]
                delay: uniform(1ms, 9ms)
                timeout: [1ms, 10ms, "backoff(5ms, factor 2, cap 1s)"]
                repetitions: 7
                """);

        assertThat(experiment.settings()).hasSize(12);
        assertThat(experiment.settings().stream()
                        .map(setting -> setting.texts().get(Key.PROTOCOL) + " "
                                + setting.texts().get(Key.N) + " "
                                + setting.texts().get(Key.TIMEOUT))
                        .collect(Collectors.toList()))
                .startsWith("ToyLastVoting 3 1ms", "ToyLastVoting 3 10ms")
                .endsWith("ToyOneThirdRule 4 backoff(5ms, factor 2, cap 1s)")
                .doesNotHaveDuplicates();
        assertThat(experiment.varied()).containsExactly(Key.PROTOCOL, Key.N, Key.TIMEOUT);
        assertThat(experiment.x().key()).isEqualTo(Key.TIMEOUT);
        assertThat(experiment.repetitions()).isEqualTo(7);
    }

    @Test
    void all_that_is_wrong_is_said_at_once_each_with_its_line_and_what_is_allowed() {
        BadExperimentException bad = catchThrowableOfType(BadExperimentException.class, () -> Toys.read("""
                        experiment: wrong
                        protocol: ToyLastVotin
                        n: [3, none]
                        delays: 5ms
                        loss: 1.5
                        timeout:
                          - 5
                          - backoff(5ms)
                        crash: p7
                        load: window(0)
                        repetitions: many
                        until: soon
                        later-loss: 0.1
                        engine: ns-3
                        """));

        assertThat(String.join("\n", bad.problems()) + "\n").isEqualTo("""
                        change-at: later-delay and later-loss need a time at which the network changes, such as 500ms
                        x.yaml:2: protocol: there is no such protocol
                        x.yaml:3: n: expected a whole number of at least 1, but got 'none'
                        x.yaml:4: unknown key 'delays'; did you mean delay?
                        x.yaml:5: loss: a probability must be between 0 and 1, but is 1.5
                        x.yaml:7: timeout: '5' needs a unit, such as 5ms
                        x.yaml:8: timeout: 'backoff(5ms)' is not understood; expected backoff(5ms, factor 2, cap 1s) or backoff(5ms, factor 2, cap 1s, decay 0.5)
                        x.yaml:9: crash: p7 does not exist; the processes are p0 to p2
                        x.yaml:10: load: a load cannot begin with a pause; expected a rate or a window above 0
                        x.yaml:11: repetitions: expected a whole number of at least 1, but got 'many'
                        x.yaml:12: until: 'soon' is not understood; expected mean, gap or a quantile, and how exactly it is to be known, as in p50 within 5%
                        x.yaml:14: engine: 'ns-3' is not understood; expected simulated, akka or processes
                        """);
    }

    @Test
    void all_that_is_wrong_with_what_goes_wrong_is_said_with_what_is_allowed() {
        BadExperimentException bad = catchThrowableOfType(BadExperimentException.class, () -> Toys.read("""
                        protocol: ToyLastVoting
                        delay: measured(nowhere.csv, ms)
                        loss: bursts(0.9, length 2)
                        order: lifo
                        bandwidth: link(0/s, queue 5)
                        adversary: coordinator(kill)
                        partition: p0 | p9 @ 5ms
                        crash: p0@50ms..20ms
                        pause: p1@5ms
                        compute: p0
                        clocks: drift(2)
                        start: apart
                        """));

        assertThat(bad.problems().stream().map(problem -> problem.replaceFirst(";.*", "")))
                .containsExactly(
                        "x.yaml:2: delay: 'nowhere.csv' cannot be read as a text file",
                        "x.yaml:3: loss: bursts of length 2.0 cannot lose 0.9 of all messages, since one arrives between two bursts",
                        "x.yaml:4: order: 'lifo' is not understood",
                        "x.yaml:5: bandwidth: expected a rate above 0, such as 100/s, but got '0/s'",
                        "x.yaml:6: adversary: 'kill' is not a time",
                        "x.yaml:7: partition: p9 does not exist",
                        "x.yaml:8: crash: 'p0@50ms..20ms' ends before it begins",
                        "x.yaml:9: pause: 'p1@5ms' does not say how long p1 pauses",
                        "x.yaml:10: compute: 'p0' is not understood",
                        "x.yaml:11: clocks: drift must be between 0 and 0.5, but is 2.0",
                        "x.yaml:12: start: 'apart' is not understood");
    }

    @Test
    void delays_are_read_from_files() throws IOException {
        Path measured = Files.writeString(folder.resolve("measured.csv"), "rtt\n1.5\n2.5,x\n\n");
        Path links = Files.writeString(folder.resolve("links.csv"), "0,1,2\n3,0,4\n5,6,0\n");
        Path few = Files.writeString(folder.resolve("few.csv"), "0,1,2\n3,0\n");

        Experiment experiment = Toys.read("""
                protocol: ToyLastVoting
                delay: ["measured(%s, us, one way, metric all)", "matrix(%s, ms, one way)", "matrix(%s, ms, one way, sigma 0.2)"]
                """.formatted(measured, links, links));

        var drawn = experiment.settings().get(0).parameters().network().links().between(0, 1);
        SplittableRandom random = new SplittableRandom(1);
        assertThat(IntStream.range(0, 50).mapToObj(i -> drawn.nanos(random)).distinct())
                .containsExactlyInAnyOrder(1500L, 2500L);
        var matrix = experiment.settings().get(1).parameters().network().links();
        assertThat(matrix.between(2, 1).nanos(random)).isEqualTo(6_000_000);
        assertThatThrownBy(() -> Toys.read("protocol: ToyLastVoting\ndelay: matrix(" + few + ", ms)\n"))
                .hasMessageContaining(few + ":2 has 2 numbers; there is one for each of p0 to p2");
        assertThatThrownBy(() -> Toys.read("protocol: ToyLastVoting\nn: 4\ndelay: measured(" + few + ", parsec)\n"))
                .hasMessageContaining("'parsec' is neither a unit");
    }

    @Test
    void a_seed_does_not_change_when_keys_are_added_that_are_left_alone() {
        assertThat(Toys.read("protocol: ToyLastVoting\ntimeout: 10ms\n")
                        .settings()
                        .get(0)
                        .seed(1, 0))
                .isEqualTo(SEED);
        assertThat(Toys.read("protocol: ToyLastVoting\ntimeout: 10ms\norder: fifo\n")
                        .settings()
                        .get(0)
                        .seed(1, 0))
                .isNotEqualTo(SEED);
    }

    @Test
    void a_file_of_another_form_is_refused_with_the_line() {
        assertThatThrownBy(() -> Toys.read("protocol: [ToyLastVoting\nn: 3\n"))
                .isInstanceOf(BadExperimentException.class)
                .hasMessageStartingWith("x.yaml:2: this is no YAML: ");
        assertThatThrownBy(() -> Toys.read("hello"))
                .hasMessage("x.yaml:1: a study is lines such as \"protocol: LastVoting\" and \"n: [3, 5]\"");
        assertThatThrownBy(() -> Toys.read("protocol: {a: b}\nn: []\nn: 3\n? [a]\n: b\n"))
                .hasMessage("""
                        x.yaml:1: a value of protocol is a word, a number or a text, or a list of such
                        x.yaml:2: n has no value; give one, or leave the line out
                        x.yaml:3: n was given before, at x.yaml:2
                        x.yaml:4: a key is a word""".stripIndent());
    }

    @Test
    void a_seed_depends_on_the_cell_and_the_repetition_and_not_on_the_rest_of_the_grid() {
        Setting alone =
                Toys.read("protocol: ToyLastVoting\ntimeout: 10ms\n").settings().get(0);
        List<Setting> among =
                Toys.read("protocol: ToyLastVoting\ntimeout: [5ms, 10ms]\n").settings();

        assertThat(among.get(1).seed(1, 0)).isEqualTo(alone.seed(1, 0));
        assertThat(List.of(
                        alone.seed(1, 0),
                        alone.seed(1, 1),
                        alone.seed(2, 0),
                        among.get(0).seed(1, 0)))
                .doesNotHaveDuplicates();
    }

    @Test
    void a_slip_of_punctuation_is_named() {
        Map.of(
                        "loss: 0.01, 0.1", "loss: several values need brackets, as in [0.01, 0.1]",
                        "delay: 1ms, uniform(1ms, 9ms)",
                                "delay: several values need brackets, as in [1ms, uniform(1ms, 9ms)]",
                        "loss: 0.1, much", "loss: '0.1, much' is not a number",
                        "delay: uniform(1ms, 9ms", "delay: 'uniform(1ms, 9ms' lacks a closing parenthesis",
                        "n:5\nloss: 0.1", "a blank must follow the colon, as in \"n: 5\"")
                .forEach((line, error) -> assertThatThrownBy(() -> Toys.read("protocol: ToyLastVoting\n" + line + "\n"))
                        .hasMessage("x.yaml:2: " + error));
        assertThatThrownBy(() -> Toys.read("protocol: ToyLastVoting\nn: 3, 5\nloss: 0,0.1\n"))
                .hasMessageContainingAll("as in [3, 5]", "as in [0,0.1]");
        assertThatThrownBy(() -> Toys.read("protocol:ToyLastVoting"))
                .hasMessage("x.yaml:1: a blank must follow the colon, as in \"protocol: ToyLastVoting\"");
    }
}
