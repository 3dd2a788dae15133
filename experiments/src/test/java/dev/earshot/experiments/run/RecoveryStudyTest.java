package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingText;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.report.Comparison;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys {@code journal} and {@code suspect-after}. */
class RecoveryStudyTest {
    private static final String PAXOS = "protocol: ToyLastVoting\ntimeout: 100ms\nlimit: 5s\n";
    private static final String PATIENT = "protocol: ToyOneThirdRule\nn: 4\nclose: all\ntimeout: 2s\nlimit: 5s\n";

    @TempDir
    Path folder;

    private static List<Double> figures(String keys, Metric metric) {
        return Toys.read(keys.startsWith("protocol") ? keys : PAXOS + keys).settings().stream()
                .map(setting -> ExperimentRunner.simulated(setting, 1).get(metric))
                .toList();
    }

    private List<Run> run(String keys, String out) throws InterruptedException {
        return ExperimentRunner.run(Toys.read(PAXOS + keys), folder.resolve(out), 2, (done, all, earlier) -> {});
    }

    @Test
    void a_decision_takes_five_syncs() {
        assertThat(figures("journal: [none, 0ms, 2ms]", Metric.LATENCY)).containsExactly(20e6, 20e6, 30e6);
    }

    @Test
    void an_instance_outlasts_the_crash_of_a_majority_only_with_journals() {
        assertThat(figures("crash: p0@7ms..50ms + p1@7ms..60ms\njournal: [none, 1ms]", Metric.DECIDED))
                .containsExactly(0.0, 1.0);
    }

    @Test
    void instances_do_not_wait_for_a_process_that_is_down() {
        String keys = "crash: p2@3ms..100ms\njournal: 2ms\ninstances: 10";

        assertThat(figures(keys, Metric.LATENCY)).containsExactly(30e6);
        assertThat(figures(keys, Metric.THROUGHPUT).get(0)).isGreaterThan(30);
    }

    @Test
    void what_comes_during_a_sync_shares_the_next_also_if_it_takes_time_to_handle() {
        assertThat(figures("journal: 10ms\ncompute: 10us\nload: window(20)\ninstances: 20", Metric.LATENCY)
                        .get(0))
                .isLessThan(150e6);
    }

    @Test
    void rounds_stop_waiting_for_a_process_that_has_long_been_silent() {
        for (String fault : List.of("crash: p0", "partition: p1 p2 p3 | p0", "pause: p0@0ms..9s")) {
            String keys = PATIENT + fault + "\nsuspect-after: [never, 500ms]";
            List<Double> firsts = figures(keys, Metric.FIRST);

            assertThat(firsts.get(0)).as(fault).isEqualTo(4e9);
            // the heartbeats of 500 ms arrive, then the reports, and then the messages of the second round
            assertThat(firsts.get(1)).as(fault).isEqualTo(515e6);
        }
    }

    @Test
    void the_default_rules_suspect_as_deployed_members_do_unless_the_study_says_otherwise() {
        String dead = "crash: p0\ninstances: 30\nwarm-up: 2s\n";
        double never = figures(dead + "rules: 0.8\nsuspect-after: never", Metric.LATENCY_MEAN)
                .get(0);

        assertThat(never).isGreaterThan(100e6);
        assertThat(figures(dead, Metric.LATENCY_MEAN)).containsExactly(20e6);
        assertThat(figures(dead + "rules: [default, default - sideline, 0.8]", Metric.LATENCY_MEAN))
                .containsExactly(20e6, 20e6, never);
        assertThat(figures(dead + "rules: default - sideline\nsuspect-after: never", Metric.LATENCY_MEAN))
                .containsExactly(never);
        assertThat(figures(dead + "rules: 0.8\nsuspect-after: 1s", Metric.LATENCY_MEAN))
                .containsExactly(20e6);
    }

    @Test
    void a_folder_says_which_default_ran_and_whether_suspicion_was_switched_off() throws Exception {
        run("rules: default - quiet\nrepetitions: 1", "auto");
        run("rules: default - quiet\nsuspect-after: never\nrepetitions: 1", "never");

        assertThat(folder.resolve("auto/experiment.txt"))
                .content()
                .contains("rules: [default@0.11 - quiet]")
                .doesNotContain("suspect-after");
        assertThat(folder.resolve("auto/runs.csv")).content().contains(",default@0.11 - quiet,");
        assertThat(folder.resolve("never/experiment.txt")).content().contains("suspect-after: [never]");
        assertThatThrownBy(() -> run("rules: default - quiet\nrepetitions: 1", "never"))
                .isInstanceOf(BadExperimentException.class);
    }

    @Test
    void under_earlier_rules_never_is_the_same_study_as_the_default() throws Exception {
        String keys = "rules: 0.8\ncrash: p0\n";
        run(keys + "journal: [none, 1ms]\nrepetitions: 3", "whole");
        run(keys + "journal: [none, 1ms]\nrepetitions: 2", "resumed");
        run(keys + "journal: [none, 1ms]\nsuspect-after: never\nrepetitions: 3", "resumed");
        run(keys + "repetitions: 3", "without");

        assertThat(folder.resolve("resumed/runs.csv"))
                .hasSameTextualContentAs(folder.resolve("whole/runs.csv"))
                .content()
                .contains(",1ms,never,");
        assertThat(Comparison.of(folder.resolve("without"), folder.resolve("whole"), Set.of())
                        .settings())
                .hasSize(1);
    }

    @Test
    void a_process_that_a_peer_hears_is_not_suspected() {
        List<Double> causes =
                figures(PATIENT + "partition: cut(p0 -> p1)\nsuspect-after: [never, 500ms]", Metric.ENOUGH);

        assertThat(causes.get(1)).isEqualTo(causes.get(0));
    }

    @Test
    void a_folder_with_journals_has_their_columns_after_cold_and_resumes_and_compares() throws Exception {
        String keys = "loss: 0.1\ncrash: p1@8ms..20ms\n";
        run(keys + "journal: [none, 1ms]\nrepetitions: 2", "resumed");
        run(keys + "journal: [none, 1ms]\nrepetitions: 3", "resumed");
        run(keys + "journal: [none, 1ms]\nrepetitions: 3", "whole");
        run(keys + "repetitions: 3", "without");

        List<String> rows = Files.readAllLines(folder.resolve("resumed/runs.csv"));
        List<String> without = Files.readAllLines(folder.resolve("without/runs.csv"));
        assertThat(rows).isEqualTo(Files.readAllLines(folder.resolve("whole/runs.csv")));
        assertThat(rows.get(0)).isEqualTo(without.get(0).replace(",cold,", ",cold,journal,suspect_after,"));
        assertThat(rows.get(1).replace(",0,none,auto,", ",0,")).isEqualTo(without.get(1));
        assertThat(rows.get(6)).contains(",1ms,auto,");
        Comparison comparison = Comparison.of(folder.resolve("without"), folder.resolve("whole"), Set.of());
        assertThat(comparison.settings())
                .extracting(one -> one.setting().get(Key.JOURNAL))
                .containsExactly("none");
        assertThatThrownBy(() -> run(keys + "repetitions: 3", "whole"))
                .isInstanceOf(BadExperimentException.class)
                .hasMessageContaining("has runs with journal: 1ms, a value that this study lacks");
    }

    @Test
    void a_worker_is_sent_both_keys() {
        Setting setting = Toys.read(PATIENT + "journal: 2ms\ncrash: p0\nsuspect-after: 500ms")
                .settings()
                .get(0);

        Setting sent = SettingText.of(setting).read(setting.models());

        assertThat(ExperimentRunner.simulated(sent, 1).get(Metric.LATENCY))
                .isEqualTo(ExperimentRunner.simulated(setting, 1).get(Metric.LATENCY))
                .isLessThan(1e9);
    }

    @Test
    void other_engines_refuse_a_journal_and_a_network_is_no_sync() {
        assertThatThrownBy(() -> Toys.read(PAXOS + "journal: [1ms, lan]\nengine: [akka, processes]"))
                .isInstanceOfSatisfying(
                        BadExperimentException.class,
                        e -> assertThat(e.problems())
                                .containsExactlyInAnyOrder(
                                        "x.yaml:4: journal: the engine akka has no journals; leave journal out, or"
                                                + " use the engine simulated",
                                        "x.yaml:4: journal: the engine processes always has journals, whose syncs take"
                                                + " the time of its disk; leave journal out, or use the engine simulated",
                                        "x.yaml:4: journal: 'lan' describes a network; expected the time of a sync, such as 2ms"));
    }
}
