package dev.earshot.protocols.progress;

import static dev.earshot.protocols.progress.Schedules.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member runs few instances at once while it recovers, and leaves none waiting for ever. */
@NullMarked
class FlowControlTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000 * MILLISECOND;

    @Tag("medium")
    @Test
    void a_loaded_group_recovers_from_an_outage_and_without_flow_control_it_does_not() {
        assertThat(OutageRecovery.of("LastVoting", 5, 5, 0.6, "rules: 0.8")).matches(OutageRecovery::isInTime);
        assertThat(OutageRecovery.of("LastVoting", 5, 5, 0.6, "rules: 0.8 - flow-control")
                        .taken())
                .isInfinite();
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({
        "LastVoting, 5, 0.6",
        "LastVoting, 5, 0.9",
        "LastVoting, 30, 0.6",
        "LastVoting, 30, 0.9",
        "LastVoting, 300, 0.6",
        "LastVoting, 300, 0.9",
        "OneThirdRule, 5, 0.6",
        "OneThirdRule, 5, 0.9",
        "Paxos, 5, 0.6"
    })
    void it_needs_at_most_three_times_what_its_spare_capacity_needs(String algorithm, int seconds, double share) {
        for (int n : new int[] {3, 5, 9}) {
            assertThat(OutageRecovery.of(algorithm, n, seconds, share, "rules: 0.8"))
                    .as("n = %d", n)
                    .matches(OutageRecovery::isInTime);
        }
    }

    private static long mostUndecidedFromTheSecondMinute(LoadedGroup<?> group, double rate) {
        group.load(rate);
        long most = 0;
        for (int second = 60; second <= 600; second += 10) {
            group.runUntil(second);
            most = Math.max(most, group.undecided());
        }
        return most;
    }

    @Tag("medium")
    @Test
    void a_member_that_is_slower_than_the_load_does_not_hold_the_others_for_good() {
        LoadedGroup<?> group = LoadedGroup.of(setting(
                "OneThirdRule",
                4,
                "compute: 2ms + p3 20ms",
                "delay: 300ms",
                "partition: p0 | p1 | p2 | p3@10s..15s",
                "rules: 0.8"));

        // the load of fifteen seconds
        assertThat(mostUndecidedFromTheSecondMinute(group, 14.3)).isLessThan(215);
    }

    @Tag("medium")
    @Test
    void a_long_outage_leaves_no_growing_queue() {
        LoadedGroup<?> group = LoadedGroup.of(
                setting("Paxos", 3, "compute: 10ms", "delay: 150ms", "partition: p0 | p1 | p2@10s..25s", "rules: 0.8"));

        // the load of thirty seconds, twice the outage
        assertThat(mostUndecidedFromTheSecondMinute(group, 14)).isLessThan(420);
    }

    private static long messagesInTheSecondMinuteOfAnOutage(double rate) {
        LoadedGroup<?> group = LoadedGroup.of(setting("LastVoting", 3, "partition: p0 | p1 | p2", "rules: 0.8"));
        group.load(rate);
        group.runUntil(60);
        long before = group.messages();
        group.runUntil(120);
        return group.messages() - before;
    }

    @Test
    void the_messages_during_an_outage_do_not_grow_with_the_backlog() {
        assertThat(messagesInTheSecondMinuteOfAnOutage(20))
                .isPositive()
                .isLessThan(2 * messagesInTheSecondMinuteOfAnOutage(1));
    }

    @Tag("medium")
    @Test
    void an_instance_whose_turn_was_over_gets_another_although_new_ones_keep_coming() {
        LoadedGroup<?> group =
                LoadedGroup.of(setting("LastVoting", 3, "partition: p0 | p1 | p2@0s..100s", "rules: 0.8"));
        group.load(1);
        group.runUntil(100);

        group.load(100);

        assertThat(group.runUntil(() -> group.open() == 0, 130)).isTrue();
    }

    @Tag("medium")
    @Test
    void so_do_instances_that_a_later_one_has_passed() {
        LoadedGroup<?> group = LoadedGroup.of(setting(
                "OneThirdRule",
                4,
                "delay: 80ms",
                "change-at: 10s",
                "later-delay: 80ms + p1 <-> all 300ms",
                "partition: p1 | p0 p2 p3@12s..14s"));

        group.load(10);
        group.runUntil(40);

        assertThat(group.open()).isLessThan(20);
    }

    /** The most instances that are open at the end of any of the first seconds, if twenty come in a second. */
    private static long mostOpen(int seconds, String... lines) {
        LoadedGroup<?> group = LoadedGroup.of(setting("LastVoting", 5, lines));
        group.load(20);
        return IntStream.rangeClosed(1, seconds)
                .mapToLong(second -> {
                    group.runUntil(second);
                    return group.open();
                })
                .max()
                .orElseThrow();
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"delay: 300ms", "delay: uniform(200ms, 400ms)", "crash: p0 + p1", "loss: 0.2"})
    void slow_instances_without_queues_are_no_reason_for_a_bound(String condition) {
        assertThat(mostOpen(8, condition, "rules: 0.8"))
                .isLessThanOrEqualTo(mostOpen(8, condition, "rules: 0.8 - flow-control"));
    }

    /** Each of these needs hundreds of instances under way, because of delays or of timeouts. */
    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"delay: uniform(200ms, 400ms)", "crash: p0 + p1", "loss: 0.2"})
    void slow_start_grows_to_what_the_load_needs(String condition) {
        LoadedGroup<?> group =
                LoadedGroup.of(setting("LastVoting", 5, condition, "partition: p0 p2 | p1 p3@0s..3s", "rules: 0.8"));

        group.load(100);
        group.runUntil(3);

        assertThat(group.open()).isGreaterThan(250);
        assertThat(group.runUntil(() -> group.open() < 200, 20)).isTrue();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"0.8, compute: 4ms, 0.8", "0.8, bandwidth: 100/s, 0.5"})
    void a_group_that_is_offered_too_much_keeps_most_of_its_capacity(String rules, String bottleneck, double share) {
        Setting setting = setting("LastVoting", 5, "delay: 1ms", bottleneck, "pause: p0@20s..22s", "rules: " + rules);
        double capacity = LoadedGroup.capacity(setting("LastVoting", 5, "delay: 1ms", bottleneck, "rules: " + rules));
        LoadedGroup<?> group = LoadedGroup.of(setting);

        group.load(3 * capacity);
        group.runUntil(30);
        long before = group.finished();
        group.runUntil(50);

        assertThat((group.finished() - before) / 20.0).isGreaterThan(share * capacity);
    }

    @Tag("medium")
    @Test
    void a_coordinator_that_comes_late_to_its_instances_catches_up() {
        LoadedGroup<?> group =
                LoadedGroup.of(setting("Paxos", 5, "delay: 300ms", "partition: p0 p2 | p1 p3@0s..3s", "rules: 0.8"));

        group.load(100);
        group.runUntil(22);

        assertThat(group.open()).isLessThan(100);
    }

    @Tag("medium")
    @Test
    void a_member_that_is_slower_than_the_load_does_not_keep_the_others_at_its_rate() {
        LoadedGroup<?> group = LoadedGroup.of(
                setting("Paxos", 3, "delay: 5ms", "compute: 1ms + p2 20ms", "partition: p0 | p1 | p2@2s..5s"));

        group.load(40);
        group.runUntil(60);

        assertThat(group.undecided()).isLessThan(5);
    }

    @Tag("medium")
    @Test
    void a_member_that_restarts_into_a_backlog_recovers_too() {
        LoadedGroup<?> group = LoadedGroup.of(setting(
                "LastVoting",
                3,
                "delay: 1ms + p0 -> p1 p2 33ms + p1 -> p2 33ms + p2 -> p0 26ms + p2 -> p1 33ms",
                "crash: p0@0ms..9450ms + p2@3890ms",
                "compute: 4ms",
                "journal: 0ms"));

        group.load(36.4);
        group.runUntil(42);

        assertThat(group.undecided()).isLessThan(20);
    }

    private static SeparateMembers<?> three(SeparateMembers.Network network) {
        return new SeparateMembers<>(
                setting("LastVoting", 3).protocol(), Collections.nCopies(3, RuleSet.RELEASE_0_8), network);
    }

    private static boolean isDecided(SeparateMembers<?> group, long instance) {
        return IntStream.range(0, 3).allMatch(p -> group.member(p).result(instance) != null);
    }

    @Tag("medium")
    @Test
    void proposals_that_nobody_joins_do_not_keep_others_parked() {
        SeparateMembers<?> group = three((from, to, now) -> now < 3 * SECOND ? -1 : MILLISECOND);
        LongStream.rangeClosed(1, 150).forEach(instance -> group.start((int) (instance % 3), instance, 0));
        group.runUntil(() -> false, 10 * SECOND);

        IntStream.range(0, 3).forEach(p -> group.start(p, 1_000, p));

        assertThat(group.runUntil(() -> isDecided(group, 1_000), 11 * SECOND)).isTrue();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"OneThirdRule, 3", "LastVoting, 5"})
    void nor_do_instances_that_too_few_have_joined(String algorithm, int n) {
        SeparateMembers<?> group = new SeparateMembers<>(
                setting(algorithm, n).protocol(),
                Collections.nCopies(n, RuleSet.RELEASE_0_8),
                (from, to, now) -> 5 * MILLISECOND);
        for (int instance = 1; instance <= 60; instance++) {
            group.start(instance % n, instance, 0);
            group.start((instance + 1) % n, instance, 1);
            group.runUntil(() -> false, instance * SECOND / 4);
        }
        group.runUntil(() -> false, 30 * SECOND);

        for (long instance = 1_000; instance < 1_010; instance++) {
            long number = instance;
            IntStream.range(0, n).forEach(p -> group.start(p, number, p));

            assertThat(group.runUntil(() -> isDecided(group, number), group.now() + 50 * MILLISECOND))
                    .as("instance %d", number)
                    .isTrue();
        }
    }

    @Tag("medium")
    @Test
    void a_delay_that_becomes_longer_is_not_taken_for_a_queue() {
        SeparateMembers<?> group = three((from, to, now) -> (now < 2 * SECOND ? 5 : 900) * MILLISECOND);
        for (int instance = 1; instance <= 200; instance++) {
            for (int p = 0; p < 3; p++) {
                group.start(p, instance, p);
            }
            group.runUntil(() -> false, instance * 50L * MILLISECOND);
        }

        assertThat(group.runUntil(() -> isDecided(group, 200), 14 * SECOND)).isTrue();
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"delay: 2100ms", "delay: 1ms + p0 <-> all 2100ms"})
    void a_group_with_very_long_delays_follows_a_rising_load(String delay) {
        LoadedGroup<?> group = LoadedGroup.of(setting("LastVoting", 3, delay, "timeout: 10s"));
        group.load(1);
        group.runUntil(60);

        group.load(10);
        group.runUntil(200);

        // an instance takes 8.4 s
        assertThat(group.open()).isLessThan(150);
    }

    @Tag("medium")
    @Test
    void timeouts_that_a_pause_has_stretched_become_short_again_although_the_coordinator_is_dead() {
        LoadedGroup<?> group =
                LoadedGroup.of(setting("LastVoting", 5, "delay: regions", "crash: p0", "pause: p1@2s..8s + p2@2s..8s"));
        group.load(15);
        group.runUntil(40);

        assertThat(group.open()).isLessThan(18);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"LastVoting", "OneThirdRule", "UniformVoting"})
    void instances_that_have_waited_replay_in_lock_step(String algorithm) {
        Setting setting = setting(
                algorithm,
                4,
                "delay: uniform(1ms, 9ms)",
                "loss: 0.02",
                "partition: p0 p1 | p2 p3@0s..3s",
                "journal: 1ms",
                "crash: p1@2s..4s",
                "rules: 0.8");

        replay(setting.protocol(), setting.parameters());
    }

    @Tag("medium")
    @Test
    void a_new_suspicion_may_end_an_instance_by_waking_it() {
        Setting setting = setting(
                "LastVoting",
                4,
                "delay: uniform(1ms, 9ms)",
                "compute: 10ms",
                "partition: p0 | p1 | p2 | p3@0s..2284ms",
                "pause: p1@1738ms..2609ms + p1@3001ms..20s",
                "suspect-after: 1s");

        replay(setting.protocol(), setting.parameters());
    }

    private static <P extends RoundProcess<?, ?>> void replay(Protocol<P> protocol, Parameters parameters) {
        Simulation<P> simulation = parameters.simulation(protocol, parameters.draw(1), new SplittableRandom(1));
        List<Episode<P>> episodes = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            simulation.at(
                    i * 100L * MILLISECOND,
                    () -> episodes.add(
                            Episode.start(simulation, protocol, episodes.size() + 1, protocol.someInputs(4))));
        }
        while (simulation.advance(60 * SECOND)) {
            // until all are over
        }

        assertThat(episodes).allMatch(Episode::isOver).anyMatch(it -> it.help().contains(RuntimeRule.FLOW_CONTROL));
        for (Episode<P> episode : episodes) {
            episode.finish();
            assertThat(episode.broken()).isEmpty();
            Conformance.check(protocol, episode.record(), "instance " + (episodes.indexOf(episode) + 1));
        }
    }
}
