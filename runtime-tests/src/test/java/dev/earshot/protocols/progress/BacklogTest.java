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

/**
 * Where messages cost time, the backlog that a loaded group is left with. {@code -Dseeds.first} chooses other networks
 * for the comparison with a runtime without flow control.
 */
@NullMarked
class BacklogTest {
    /** A group with a backlog of more seconds of load has not recovered. */
    private static final int LONG = 15;

    /**
     * The mean backlog from 150 to 200 s, in seconds of load.
     *
     * @param undecided of instances without any result
     * @param open of instances that some live process has no result of
     */
    record Backlog(double undecided, double open) {}

    record Scenario(String algorithm, int n, double rate, List<String> lines) {
        Scenario(String algorithm, int n, double rate, String... lines) {
            this(algorithm, n, rate, List.of(lines));
        }

        /** The load is a share of the capacity without faults, so with them it may be more than any rules can carry. */
        static Scenario of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            String algorithm = among(random, "LastVoting", "Paxos", "OneThirdRule", "ChandraToueg");
            int n = algorithm.equals("OneThirdRule") ? among(random, 4, 5, 7) : among(random, 3, 4, 5, 7);
            int cost = among(random, 5, 10, 20);
            String compute = "compute: " + cost + "ms";
            double capacity =
                    LoadedGroup.capacity(Schedules.setting(algorithm, n, "delay: 1ms", compute, "rules: 0.8"));

            List<String> lines = new ArrayList<>(List.of("delay: " + delay(random)));
            String odd = "p" + random.nextInt(n);
            switch (random.nextInt(3)) {
                case 0 -> lines.add(compute + " + " + odd + " " + cost * among(random, 2, 5, 10) + "ms");
                case 1 -> lines.addAll(List.of(compute, "crash: " + odd + "@" + random.nextInt(30) + "s"));
                default -> lines.add(compute);
            }
            if (random.nextBoolean()) {
                lines.add("order: fifo");
            }
            if (random.nextInt(3) > 0) {
                lines.add(outage(n, among(random, 2, 5, 15)));
            }
            if (random.nextInt(6) == 0) {
                lines.add("loss: 0.01");
            }
            return new Scenario(algorithm, n, capacity * among(random, 0.1, 0.2, 0.35, 0.5, 0.7), lines);
        }

        private static String delay(SplittableRandom random) {
            int millis = among(random, 1, 10, 40, 150, 300, 500);
            return among(
                    random,
                    millis + "ms",
                    "uniform(1ms, " + 2 * millis + "ms)",
                    "log-normal(median " + millis + "ms, sigma 0.5)");
        }

        @SafeVarargs
        private static <T> T among(SplittableRandom random, T... choices) {
            return choices[random.nextInt(choices.length)];
        }

        Backlog backlog(String rules) {
            String[] all =
                    Stream.concat(lines.stream(), Stream.of("rules: " + rules)).toArray(String[]::new);
            LoadedGroup<?> group = LoadedGroup.of(Schedules.setting(algorithm, n, all));
            group.load(rate);
            int samples = 10;
            long undecided = 0;
            long open = 0;
            for (int sample = 1; sample <= samples; sample++) {
                group.runUntil(150 + 5 * sample);
                undecided += group.undecided();
                open += group.open();
            }
            return new Backlog(undecided / rate / samples, open / rate / samples);
        }
    }

    /** Nobody hears anybody for so many seconds, after the first ten. */
    private static String outage(int n, int seconds) {
        String parts = IntStream.range(0, n).mapToObj(p -> "p" + p).collect(Collectors.joining(" | "));
        return "partition: " + parts + "@10s.." + (10 + seconds) + "s";
    }

    @Tag("heavy")
    @Test
    void on_random_networks_far_more_groups_recover_than_without_flow_control() {
        int count = 300;
        long first = Long.getLong("seeds.first", 0);
        int behind = 0;
        int behindBefore = 0;
        int better = 0;
        List<Scenario> worse = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            Scenario scenario = Scenario.of(seed);
            double now = scenario.backlog("0.8").undecided();
            double before = scenario.backlog("0.8 - flow-control").undecided();
            behind += now > LONG ? 1 : 0;
            behindBefore += before > LONG ? 1 : 0;
            better += isMuchLonger(before, now) ? 1 : 0;
            if (isMuchLonger(now, before)) {
                worse.add(scenario);
            }
        }
        System.out.printf(
                "not recovered: %d, and %d without flow control; much better: %d; much worse: %d, %s%n",
                behind, behindBefore, better, worse.size(), worse);

        assertThat(behind).isLessThan(behindBefore * 2 / 3);
        assertThat(worse).hasSizeLessThan(count / 30);
    }

    private static boolean isMuchLonger(double backlog, double other) {
        return backlog > 2 * other + 3;
    }

    @Tag("medium")
    @Test
    void a_group_recovers_on_a_network_with_long_and_uneven_delays() {
        Scenario scenario = new Scenario(
                "Paxos", 4, 4.8, "delay: uniform(1ms, 1000ms)", "order: fifo", "compute: 20ms", outage(4, 5));

        assertThat(scenario.backlog("0.8").open()).isLessThan(LONG);
    }

    /** In the first phase of Paxos, the others wait for p0 before they have sent it anything. */
    @Tag("medium")
    @Test
    void a_group_recovers_although_only_the_links_of_its_coordinator_have_queues() {
        Scenario scenario =
                new Scenario("Paxos", 3, 20, "delay: 100ms", "bandwidth: 100/s", "partition: p0 | p1 p2@20s..50s");

        assertThat(scenario.backlog("0.8").open()).isLessThan(1);
    }

    /** The first round of OneThirdRule waits for all, so after a crash that nobody suspects, each instance times out. */
    @Tag("medium")
    @Test
    void a_group_recovers_although_each_instance_needs_a_timeout() {
        Scenario scenario = new Scenario(
                "OneThirdRule", 5, 7.78, "delay: uniform(1ms, 80ms)", "compute: 10ms", "crash: p0@9s", outage(5, 5));

        assertThat(scenario.backlog("0.8").open()).isLessThan(5);
    }

    @Tag("medium")
    @Test
    void one_slow_member_on_a_slow_network_does_not_stop_the_others() {
        Scenario scenario = new Scenario(
                "Paxos",
                4,
                2.1,
                "delay: log-normal(median 500ms, sigma 0.5)",
                "order: fifo",
                "compute: 10ms + p3 50ms");

        assertThat(scenario.backlog("0.8").undecided()).isLessThan(LONG);
    }

    @Tag("medium")
    @Test
    void rounds_do_not_wait_for_a_member_whose_queue_is_longer_than_any_timeout() {
        Scenario scenario = new Scenario("OneThirdRule", 5, 11, "delay: 1ms", "compute: 5ms + p1 50ms");

        assertThat(scenario.backlog("0.8").undecided()).isLessThan(1);
    }

    @Tag("medium")
    @Test
    void but_a_member_that_was_only_paused_is_not_given_up() {
        Scenario scenario =
                new Scenario("ChandraToueg", 3, 4, "delay: 80ms", "compute: 10ms", "order: fifo", "pause: p0@10s..30s");

        assertThat(scenario.backlog("0.8").open()).isLessThan(1);
    }

    @Tag("medium")
    @Test
    void a_member_catches_up_although_its_links_have_become_slower() {
        Scenario scenario = new Scenario(
                "LastVoting",
                3,
                50,
                "delay: 5ms",
                "change-at: 10s",
                "later-delay: 5ms + p1 <-> all 300ms",
                "partition: p1 | p0 p2@12s..22s");

        assertThat(scenario.backlog("0.8").open()).isLessThan(1);
    }

    @Tag("medium")
    @Test
    void a_member_with_a_long_queue_is_not_told_results_that_it_is_about_to_compute() {
        Scenario scenario = new Scenario("Paxos", 3, 14, "delay: 150ms", "compute: 10ms", outage(3, 15));

        assertThat(scenario.backlog("0.8").open()).isLessThan(1);
    }

    @Tag("medium")
    @Test
    void nor_do_decided_instances_repeat_their_messages_to_it() {
        Scenario scenario = new Scenario("OneThirdRule", 5, 0.28, "delay: 300ms", "compute: 20ms + p0 200ms");

        assertThat(scenario.backlog("0.8").open()).isLessThan(4);
    }
}
