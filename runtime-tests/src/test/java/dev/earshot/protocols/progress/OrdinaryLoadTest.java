package dev.earshot.protocols.progress;

import static dev.earshot.protocols.progress.Schedules.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flow control leaves ordinary use alone, and works beside members that have the window. */
@Tag("medium")
class OrdinaryLoadTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;

    @Test
    void an_instance_is_decided_soon_after_its_majority_has_come() {
        SeparateMembers<?> group = new SeparateMembers<>(
                setting("LastVoting", 5).protocol(),
                Collections.nCopies(5, RuleSet.DEFAULT),
                (from, to, now) -> 5 * MILLISECOND);
        List<Long> numbers = new ArrayList<>();
        for (long number = 1; number <= 30; number++) {
            numbers.add(number);
            group.start(0, number, 0);
            group.start(1, number, 1);
            group.runUntil(() -> false, number * 100 * MILLISECOND);
        }
        Collections.shuffle(numbers, new Random(1));

        for (long number : numbers) {
            group.runUntil(() -> false, group.now() + 10 * SECOND);
            group.start(4, number, 4);

            assertThat(group.runUntil(() -> group.member(4).result(number) != null, group.now() + 6 * SECOND))
                    .as("instance %d", number)
                    .isTrue();
        }
    }

    private static double secondsOfBurst(String rules) {
        LoadedGroup<?> group =
                LoadedGroup.of(setting("LastVoting", 3, "delay: 1ms", "compute: 500us", "rules: " + rules));
        IntStream.range(0, 1000).forEach(any -> group.propose());
        group.runUntil(() -> group.undecided() == 0, 60);
        return group.now();
    }

    @Test
    void a_burst_is_decided_no_later_than_without_flow_control() {
        assertThat(secondsOfBurst("0.8")).isLessThan(1.1 * secondsOfBurst("0.8 - flow-control"));
    }

    @Test
    void a_group_recovers_although_delay_and_queue_exceed_the_cap_of_its_timeout() {
        LoadedGroup<?> group = LoadedGroup.of(setting(
                "LastVoting",
                5,
                "delay: uniform(1ms, 600ms)",
                "order: fifo",
                "compute: 20ms",
                "partition: p0 | p1 | p2 | p3 | p4@10s..15s"));
        group.load(3.5);
        group.runUntil(150);

        assertThat(group.open()).isLessThan(20);
    }

    @ParameterizedTest
    @CsvSource({"LastVoting", "Paxos", "OneThirdRule", "ChandraToueg"})
    void every_mix_of_0_8_and_the_default_decides_its_backlog_after_an_outage(String algorithm) {
        for (int upgraded = 1; upgraded < 15; upgraded++) {
            PidSet newer = PidSet.ofBits(upgraded);
            List<RuleSet> rules = IntStream.range(0, 4)
                    .mapToObj(p -> newer.contains(p) ? RuleSet.DEFAULT : RuleSet.RELEASE_0_8)
                    .toList();
            SeparateMembers<?> group = new SeparateMembers<>(
                    setting(algorithm, 4).protocol(),
                    rules,
                    (from, to, now) -> now > SECOND && now < 6 * SECOND ? -1 : 20 * MILLISECOND);
            for (long number = 1; number <= 200; number++) {
                for (int p = 0; p < 4; p++) {
                    group.start(p, number, p);
                }
                group.runUntil(() -> false, number * 50 * MILLISECOND);
            }
            group.runUntil(() -> false, 15 * SECOND);

            for (int p = 0; p < 4; p++) {
                assertThat(group.member(p).results())
                        .as("p%d, with %s upgraded", p, newer)
                        .hasSize(200);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"31", "4000"})
    void a_pause_does_not_lengthen_the_timeouts_of_later_instances(int later) {
        LoadedGroup<?> group = LoadedGroup.of(setting("LastVoting", 3, "delay: 5ms", "pause: p0@8ms..30s"));
        IntStream.range(0, 3).forEach(any -> group.propose());
        group.runUntil(later);

        IntStream.range(0, 3).forEach(any -> group.propose());

        assertThat(group.runUntil(() -> group.open() == 0, later + 4)).isTrue();
    }
}
