package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The time until the good rounds of a termination claim, in the example {@code models.yaml} and beside it. */
@NullMarked
@Tag("medium")
class GoodRoundsTest {
    @TempDir
    Path folder;

    private Ran models(String... settings) {
        String file = Repository.root()
                .resolve("docs/examples/experiments/published/models.yaml")
                .toString();
        return Ran.in(
                folder,
                Stream.concat(
                                Stream.of("experiment", file, "--out=o"),
                                Stream.of(settings).map(it -> "--set=" + it))
                        .toArray(String[]::new));
    }

    private List<Double> plotted() throws IOException {
        return Files.readAllLines(folder.resolve("o/plots/main.csv")).stream()
                .skip(1)
                .map(line -> Double.valueOf(line.split(",", -1)[3]))
                .toList();
    }

    /** The expected number of rounds until three good ones in a row, if each is good with this probability. */
    private static double rounds(double good) {
        return (1 - Math.pow(good, 3)) / ((1 - good) * Math.pow(good, 3));
    }

    @Test
    void each_claim_has_the_time_that_the_formula_gives() throws IOException {
        // the delay is below the timeout for 95 % of the messages
        Ran ran = models("n=3", "delay=uniform(5ms, 105ms)", "timeout=100ms", "x=good-rounds", "repetitions=300");

        double timely = 0.95;
        double leader = (1 - Math.pow(1 - timely, 2)) * timely * timely;
        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(plotted().get(0)).isCloseTo(100 * rounds(Math.pow(timely, 6)), withinPercentage(10));
        assertThat(plotted().get(1)).isCloseTo(100 * rounds(leader), withinPercentage(6));
    }

    @Test
    void a_setting_without_good_rounds_has_a_lower_bound_and_does_not_win() {
        // 40 rounds of 1 ms are over sooner than three of 100 ms
        Ran ran = models("n=3", "delay=5ms", "timeout=1ms,100ms", "repetitions=5");

        assertThat(ran.out()).contains(" >40", " 300 [").doesNotContain(": timeout=1ms");
        assertThat(folder.resolve("o/plots/main.svg")).content().contains("a lower bound", "eventual synchrony");
    }

    @Test
    void a_goal_alone_times_the_first_claim() throws IOException {
        Ran ran = Ran.in(
                folder,
                "experiment",
                "--set=protocol=LastVoting",
                "--set=delay=5ms,7ms",
                "--set=timeout=1s",
                "--set=rules=plain",
                "--set=goal=measure:good-rounds-ms",
                "--set=repetitions=2",
                "--out=o");

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(plotted()).as("the four rounds of a phase").containsExactly(20.0, 28.0);
    }

    @Test
    void an_unknown_claim_is_refused_with_those_that_there_are() {
        assertThat(models("good-rounds=fast").err())
                .contains("TimingModels has no termination claim 'fast'; it has 'synchrony', 'leader'");
    }
}
