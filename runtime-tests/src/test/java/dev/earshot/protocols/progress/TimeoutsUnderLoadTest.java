package dev.earshot.protocols.progress;

import static dev.earshot.protocols.progress.Schedules.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.Setting;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What timeout policies do over many instances, in virtual time. */
class TimeoutsUnderLoadTest {
    private static final long MILLISECOND = 1_000_000;

    /** The median latency of the last fifth of instances that begin at equal intervals, in milliseconds. */
    private static long lateLatency(Setting setting, int instances, long everyMillis) {
        return lateLatency(setting.parameters(), setting.protocol(), instances, everyMillis * MILLISECOND);
    }

    private static <P extends RoundProcess<?, ?>> long lateLatency(
            Parameters parameters, Protocol<P> protocol, int instances, long every) {
        Simulation<P> simulation = parameters.simulation(protocol, parameters.draw(1), new SplittableRandom(1));
        List<Object> inputs = protocol.someInputs(parameters.n());
        List<Episode<P>> episodes = new ArrayList<>();
        for (int i = 0; i < instances; i++) {
            simulation.at(
                    i * every, () -> episodes.add(Episode.start(simulation, protocol, episodes.size() + 1, inputs)));
        }
        while (simulation.advance(instances * every + 60_000 * MILLISECOND)) {
            // until all are over
        }
        assertThat(episodes).allMatch(Episode::isOver);
        long[] late = IntStream.range(instances * 4 / 5, instances)
                .mapToLong(i ->
                        episodes.get(i).result(parameters.n() - 1).orElseThrow().at() - i * every)
                .sorted()
                .toArray();
        return late[late.length / 2] / MILLISECOND;
    }

    /** The load is half of the capacity, and one process pauses for half a second. */
    private static long afterAPause(String... more) {
        List<String> lines = new ArrayList<>(List.of("compute: 1ms", "pause: p0@1s..1500ms"));
        lines.addAll(List.of(more));
        return lateLatency(setting("LastVoting", 3, lines.toArray(String[]::new)), 800, 8);
    }

    @Tag("medium")
    @Test
    void the_default_recovers_from_overload_and_a_plain_backoff_without_flow_control_does_not() {
        assertThat(afterAPause()).isLessThan(60);
        assertThat(afterAPause("timeout: elastic(50ms, 1.5, 2s)")).isLessThan(60);
        assertThat(afterAPause("rules: 0.8 - memory - flow-control")).isLessThan(60);
        assertThat(afterAPause("timeout: backoff(100ms, 2, 2s)", "rules: 0.8 - memory - flow-control"))
                .isGreaterThan(1_000);
    }

    private static long withoutACoordinator(String timeout, String rule) {
        return lateLatency(
                setting(
                        "LastVoting",
                        5,
                        "delay: uniform(4ms, 6ms)",
                        "crash: p0",
                        "timeout: " + timeout,
                        "catch-up: " + rule,
                        "rules: " + ProgressRuleWitness.RULES),
                150,
                2_000);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "30ms",
                "elastic(30ms, 2, 1s)",
                "backoff(5ms, 2, 1s)",
                "backoff(5ms, 2, 1s, 0.5)",
                "linear(5ms, 5ms, 1s)",
                "phases(5ms, 5ms, 1s)",
                "adaptive(1ms, 1s)",
                "jacobson(4, 1ms, 1s)",
                "chen(10, 1ms, 1s)"
            })
    void each_policy_decides_with_each_rule_for_catching_up_and_swift_costs_little(String timeout) {
        long first = withoutACoordinator(timeout, "first");

        assertThat(withoutACoordinator(timeout, "swift")).isLessThanOrEqualTo(first * 3 / 2);
        assertThat(withoutACoordinator(timeout, "after(2)")).isLessThan(2_000);
        assertThat(withoutACoordinator(timeout, "never")).isPositive();
    }
}
