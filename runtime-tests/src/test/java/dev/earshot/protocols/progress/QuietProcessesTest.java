package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.SimulatedRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    @CsvSource({"LastVoting, 16", "OneThirdRule, 20", "Paxos, 24", "OneStepPaxos, 20", "BenOr, 40"})
    void processes_that_decide_together_send_only_the_rounds_up_to_their_decision(String algorithm, double messages) {
        assertThat(run(algorithm, "0.8").get(Metric.MESSAGES)).isEqualTo(messages);
    }
}
