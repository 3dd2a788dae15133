package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Where computing costs nothing, no queue is of the group's making, so flow control cannot help. On random such networks
 * it must not hold up a group for long. {@code -Dseeds.first} chooses other networks.
 */
@NullMarked
class HarmlessFlowControlTest {
    private static final int SECONDS = 120;

    /** The decisions may come so many seconds later than without flow control: on nine of ten networks, and on any. */
    private static final int USUAL_LAG = 10;

    private static final int LONGEST_LAG = 60;

    /** The running instances double in the time that an instance takes. Where that is very long, the lag may be so many such times. */
    private static final int GENERATIONS = 4;

    /** A group and its load. An outage may begin after ten seconds, and the network may change then or soon after its end. */
    record Scenario(String algorithm, int n, int rate, List<String> lines) {
        static Scenario of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            int n = among(random, 3, 4, 5);
            List<String> lines = new ArrayList<>(List.of("delay: " + delay(random)));
            int outageEnd = 10 + among(random, 1, 2, 5, 10);
            if (random.nextInt(3) > 0) {
                int changeAt = among(random, 10, outageEnd + 1, outageEnd + 3);
                lines.addAll(List.of("change-at: " + changeAt + "s", "later-delay: " + delay(random)));
            }
            if (random.nextInt(3) > 0) {
                String parts = IntStream.range(0, n).mapToObj(p -> "p" + p).collect(Collectors.joining(" | "));
                lines.add("partition: " + parts + "@10s.." + outageEnd + "s");
            }
            if (random.nextInt(4) == 0) {
                lines.add("loss: " + among(random, 0.01, 0.1));
            }
            if (n > 3 && random.nextInt(4) == 0) {
                lines.add("crash: p" + random.nextInt(2) + "@" + random.nextInt(20) + "s");
            }
            return new Scenario(
                    among(random, "LastVoting", "Paxos", "OneThirdRule"), n, among(random, 2, 5, 20), lines);
        }

        private static String delay(SplittableRandom random) {
            int millis = among(random, 5, 40, 150, 400, 800);
            return among(
                    random,
                    millis + "ms",
                    "uniform(1ms, " + 2 * millis + "ms)",
                    "exponential(1ms, mean " + millis + "ms)",
                    "1ms + p" + random.nextInt(3) + " <-> all " + millis + "ms");
        }

        @SafeVarargs
        private static <T> T among(SplittableRandom random, T... choices) {
            return choices[random.nextInt(choices.length)];
        }

        /** How many instances all live processes have decided by the end of each second. */
        long[] decided(String rules) {
            String[] all =
                    Stream.concat(lines.stream(), Stream.of("rules: " + rules)).toArray(String[]::new);
            LoadedGroup<?> group = LoadedGroup.of(Schedules.setting(algorithm, n, all));
            group.load(rate);
            long[] decided = new long[SECONDS];
            for (int second = 0; second < SECONDS; second++) {
                group.runUntil(second + 1);
                decided[second] = group.finished();
            }
            return decided;
        }

        /** How many seconds an instance takes at the end, without flow control. This is Little's law. */
        int instanceSeconds() {
            return (int) (SECONDS - decided("0.8 - flow-control")[SECONDS - 1] / rate);
        }

        /** The most seconds by which the group is ever behind one without flow control. */
        int longestLag() {
            long[] with = decided("0.8");
            long[] without = decided("0.8 - flow-control");
            return IntStream.range(0, SECONDS)
                    .map(second -> (int) IntStream.rangeClosed(0, second)
                            .filter(earlier -> without[earlier] > with[second])
                            .count())
                    .max()
                    .orElseThrow();
        }
    }

    private static void check(int count) {
        long first = Long.getLong("seeds.first", 0);
        int late = 0;
        for (long seed = first; seed < first + count; seed++) {
            Scenario scenario = Scenario.of(seed);
            int lag = scenario.longestLag();

            int allowed = lag <= LONGEST_LAG ? LONGEST_LAG : GENERATIONS * scenario.instanceSeconds();
            assertThat(lag).as("seed %d: %s", seed, scenario).isLessThanOrEqualTo(allowed);
            late += lag > USUAL_LAG ? 1 : 0;
        }
        assertThat(late).isLessThanOrEqualTo(count / 10);
    }

    @Tag("medium")
    @Test
    void on_a_few_networks_it_delays_the_decisions_only_for_a_while() {
        check(15);
    }

    @Tag("heavy")
    @Test
    void so_it_does_on_many() {
        check(300);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"exponential(1ms, mean 800ms)", "uniform(1ms, 1500ms)"})
    void jitter_alone_hardly_delays_them(String delay) {
        assertThat(new Scenario("LastVoting", 5, 5, List.of("delay: " + delay)).longestLag())
                .isLessThanOrEqualTo(USUAL_LAG);
    }
}
