package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the latency with and without {@code sideline}, in drawn groups that have one sick member. */
@Tag("heavy")
class SickMembersTest {
    private record Scenario(String algorithm, int n, Pid sick, double rate, List<String> lines) {
        static Scenario of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            String algorithm = among(random, "LastVoting", "Paxos", "OneThirdRule");
            int n = algorithm.equals("OneThirdRule") ? among(random, 4, 5, 7) : among(random, 3, 4, 5, 7);
            Pid sick = Pid.of(random.nextBoolean() ? 0 : random.nextInt(1, n));
            Pid other = Pid.of((sick.index() + random.nextInt(1, n)) % n);
            String delay = "delay: uniform(1ms, " + among(random, 2, 10, 40) + "ms)";
            String compute = "compute: 2ms";
            String far = among(random, 80, 200, 800) + "ms";
            List<String> lines = switch (random.nextInt(7)) {
                case 0 -> List.of(delay, compute + " + " + sick + " " + among(random, 8, 20, 60) + "ms");
                case 1 -> List.of(delay + " + " + sick + " <-> all " + far, compute);
                case 2 -> List.of(delay + " + " + sick + " <-> " + other + " " + far, compute);
                case 3 -> List.of(delay, compute, "partition: cut(all -> " + sick + ")@3s..99s");
                case 4 -> List.of(delay, compute, "partition: cut(" + sick + " <-> " + other + ")@3s..99s");
                case 5 -> List.of(delay, compute, "loss: 0 + " + sick + " <-> all " + among(random, 0.05, 0.2, 0.5));
                default -> List.of(delay + " + " + sick + " <-> all " + far, compute, "crash: " + other + "@12s");
            };
            double capacity = LoadedGroup.capacity(Schedules.setting(algorithm, n, "delay: 1ms", compute));
            return new Scenario(algorithm, n, sick, capacity * among(random, 0.05, 0.15, 0.3, 0.45, 0.6), lines);
        }

        @SafeVarargs
        private static <T> T among(SplittableRandom random, T... choices) {
            return choices[random.nextInt(choices.length)];
        }

        double latency(String rules) {
            return SidelineWitness.group(rules, algorithm, n, PidSet.of(sick), lines.toArray(String[]::new))
                    .load(rate, 40)
                    .latency(16, 34);
        }
    }

    @Test
    void many_groups_are_much_faster_and_few_much_slower() {
        int count = 200;
        long first = Long.getLong("seeds.first", 0);
        int better = 0;
        List<Scenario> worse = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            Scenario scenario = Scenario.of(seed);
            double with = scenario.latency(SidelineWitness.ON);
            double without = scenario.latency("0.8");
            better += isMuchLonger(without, with) ? 1 : 0;
            if (isMuchLonger(with, without)) {
                worse.add(scenario);
            }
        }
        System.out.printf("much better: %d; much worse: %d, %s%n", better, worse.size(), worse);

        assertThat(better).isGreaterThan(count / 4);
        assertThat(worse).hasSizeLessThan(count / 30);
    }

    private static boolean isMuchLonger(double seconds, double other) {
        return seconds > 1.5 * other + 0.01;
    }
}
