package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.SimulatedRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without faults, nobody waits for a process that has gone quiet. */
class QuietProcessesTest {
    private static Measurements run(String algorithm, String rules) {
        Setting setting = Schedules.setting(algorithm, 5, "delay: 5ms", "inputs: equal", "rules: " + rules);
        return new SimulatedRun<>(setting.protocol(), setting.parameters(), 0, null).run();
    }

    @Test
    void a_coordinator_that_decides_first_announces_it_at_once() {
        assertThat(run("TwoPhaseCommit", "0.8").get(Metric.LATENCY_MEAN)).isEqualTo(10e6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.8 - finish-phase", "0.7"})
    void without_the_rule_it_waits_for_a_timeout(String rules) {
        assertThat(run("TwoPhaseCommit", rules).get(Metric.LATENCY_MEAN)).isEqualTo(110e6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LastVoting", "OneThirdRule", "Paxos", "OneStepPaxos", "BenOr"})
    void processes_that_decide_together_send_no_more(String algorithm) {
        assertThat(run(algorithm, "0.8").get(Metric.MESSAGES))
                .isPositive()
                .isEqualTo(run(algorithm, "0.8 - finish-phase").get(Metric.MESSAGES));
    }
}
