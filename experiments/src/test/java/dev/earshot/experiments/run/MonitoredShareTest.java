package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.report.Summary;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MonitoredShareTest {
    private static final String LOSSY =
            "protocol: ToyLastVoting\ndelay: uniform(1ms, 9ms)\nloss: 0.1\ninputs: random\nload: rate(50/s)\ninstances: 200\n";

    private static Run run(Experiment experiment) {
        Setting setting = experiment.settings().get(0);
        long seed = setting.seed(0, 0);
        return new Run(0, 0, seed, ExperimentRunner.simulated(setting, seed));
    }

    @Test
    void the_share_changes_only_what_the_monitor_counts_and_is_reported() {
        Experiment tenth = Toys.read(LOSSY + "monitor: 10%");
        Run some = run(tenth);
        Run all = run(Toys.read(LOSSY));

        Set<Metric> measurements = EnumSet.complementOf(EnumSet.range(Metric.KERNEL, Metric.COORDINATOR));
        assertThat(measurements)
                .allSatisfy(metric -> assertThat((Object) some.measured().get(metric))
                        .isEqualTo(all.measured().get(metric)));
        assertThat(some.measured().histogram().orElseThrow().text())
                .isEqualTo(all.measured().histogram().orElseThrow().text());
        assertThat(all.measured().get(Metric.WATCHED)).isEqualTo(200);
        long watched = (long) some.measured().get(Metric.WATCHED);
        assertThat(watched).isBetween(8L, 35L);
        assertThat(Summary.of(tenth, List.of(some)).monitoring().orElseThrow())
                .startsWith("monitored: " + watched + " of 200 instances (monitor: ");
    }

    @Test
    void a_false_claim_is_caught_in_a_monitored_instance() {
        Experiment flooding = Toys.read(
                "protocol: ToyFloodMin\nsynchrony: acknowledged\nloss: 0.6\ntimeout: 20ms\ninstances: 100\nmonitor: 30%");

        Run run = run(flooding);

        assertThat(run.measured().get(Metric.BROKEN))
                .isBetween(1.0, run.measured().get(Metric.WATCHED));
        assertThat(ExperimentRunner.broken(flooding.settings().get(0), run)).isPresent();
    }

    @Test
    void a_share_of_nothing_and_one_in_real_time_are_refused() {
        assertThatThrownBy(() -> Toys.read(LOSSY + "monitor: 0")).hasMessageContaining("no claim would be checked");
        assertThatThrownBy(() -> Toys.read(LOSSY + "monitor: 10%\nengine: akka"))
                .hasMessageContaining("runs in real time are monitored whole");
    }
}
