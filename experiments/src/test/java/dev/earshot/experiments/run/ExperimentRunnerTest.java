package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.GrowingLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentRunnerTest {
    private static final String LOSSY = """
            experiment: lossy
            protocol: ToyLastVoting
            n: 3
            delay: exponential(1ms, mean 4ms)
            loss: 0.1
            timeout: [5ms, 20ms]
            repetitions: 12
            """;

    @TempDir
    Path folder;

    private static List<Run> run(String experiment, Path folder, int threads) throws InterruptedException {
        return ExperimentRunner.run(Toys.read(experiment), folder, threads, (done, all, earlier) -> {});
    }

    private static double measured(List<Run> runs, int run, Metric metric) {
        return runs.get(run).measured().get(metric);
    }

    @Test
    void where_messages_take_five_milliseconds_a_run_takes_what_it_must() throws Exception {
        List<Run> runs = run(
                "protocol: [ToyOneThirdRule, ToyLastVoting]\nn: 3\ndelay: 5ms\ntimeout: 1s\nrepetitions: 1\n",
                folder,
                1);

        // different inputs: the smallest is adopted in the first round, and seen with all in the second
        assertThat(measured(runs, 0, Metric.LATENCY)).isEqualTo(10e6);
        assertThat(measured(runs, 0, Metric.ROUNDS)).isEqualTo(2);
        // two rounds, in each of which three send to two others; nobody needs to tell that it is done
        assertThat(measured(runs, 0, Metric.MESSAGES)).isEqualTo(12);
        assertThat(measured(runs, 0, Metric.COMPLETE)).isEqualTo(2);
        // Paxos: to the coordinator, to all, to the coordinator, to all
        assertThat(measured(runs, 1, Metric.LATENCY)).isEqualTo(20e6);
        assertThat(measured(runs, 1, Metric.PHASES)).isEqualTo(1);
        assertThat(measured(runs, 1, Metric.DECIDED)).isEqualTo(1);
        assertThat(measured(runs, 1, Metric.THROUGHPUT)).isCloseTo(50, within(1e-9));
    }

    @Test
    void rounds_close_when_enough_is_heard_or_all_or_only_by_their_timeout() throws Exception {
        List<Run> runs = run(
                "protocol: ToyOneThirdRule\nn: 4\ndelay: 5ms\nclose: [enough, all, timeout-only]\ntimeout: 30ms\n"
                        + "crash: [none, p3]\nrepetitions: 1\n",
                folder,
                1);

        List<Double> millis = runs.stream()
                .map(run -> run.measured().get(Metric.LATENCY) / 1e6)
                .toList();
        // with p3 down all are never heard; the grid varies the first key slowest
        assertThat(millis).containsExactly(10.0, 10.0, 60.0, 10.0, 60.0, 60.0);
    }

    @Test
    void the_results_are_the_same_bytes_whatever_the_number_of_threads() throws Exception {
        run(LOSSY, folder.resolve("one"), 1);
        run(LOSSY, folder.resolve("four"), 4);

        byte[] one = Files.readAllBytes(folder.resolve("one/runs.csv"));
        assertThat(one).isEqualTo(Files.readAllBytes(folder.resolve("four/runs.csv")));
        assertThat(new String(one).lines()).hasSize(25);
        assertThat(folder.resolve("one/runs.log")).doesNotExist();
    }

    @Tag("medium")
    @Test
    void an_interrupted_sweep_goes_on_and_nothing_measured_is_lost() throws Exception {
        Experiment experiment = Toys.read(LOSSY);
        List<Long> done = new ArrayList<>();
        assertThatThrownBy(() -> ExperimentRunner.run(experiment, folder, 1, (at, all, earlier) -> {
                    if (at == 10) {
                        throw new IllegalStateException("interrupted");
                    }
                }))
                .hasMessage("interrupted");
        Path log = folder.resolve("runs.log");
        assertThat(Files.readAllLines(log).stream().filter(line -> !line.isEmpty()))
                .hasSize(10);
        // the last line is torn
        Files.writeString(log, "3,4,5,ToyLa", StandardOpenOption.APPEND);

        List<Run> runs =
                ExperimentRunner.run(experiment, folder, 2, (at, all, earlier) -> done.add(at * 1000 + earlier));

        assertThat(done).hasSize(14).first().isEqualTo(11_010L);
        run(LOSSY, folder.resolve("whole"), 1);
        assertThat(folder.resolve("runs.csv")).hasSameBinaryContentAs(folder.resolve("whole/runs.csv"));
        assertThat(runs).hasSize(24);
    }

    @Test
    void a_finished_sweep_takes_further_repetitions_and_no_other_experiment() throws Exception {
        run(LOSSY, folder, 2);
        List<Long> done = new ArrayList<>();
        ExperimentRunner.run(
                Toys.read(LOSSY.replace("repetitions: 12", "repetitions: 13")),
                folder,
                1,
                (at, all, earlier) -> done.add(at));

        assertThat(done).containsExactly(25L, 26L);
        assertThatThrownBy(() -> run(LOSSY.replace("loss: 0.1", "loss: 0.2"), folder, 1))
                .isInstanceOf(BadExperimentException.class)
                .hasMessage(folder + " has runs with loss: 0.1, a value that this study lacks; " + ResultFolder.REMEDY);
    }

    @Test
    void kept_runs_that_come_out_differently_now_are_not_mixed_with_new_ones() throws Exception {
        run(LOSSY, folder, 1);
        Path runs = folder.resolve("runs.csv");
        List<String> lines = new ArrayList<>(Files.readAllLines(runs));
        lines.set(1, lines.get(1).replaceFirst("simulated,1,1,", "simulated,2,2,"));
        Files.write(runs, lines);

        assertThatThrownBy(() -> run(LOSSY, folder, 1))
                .isInstanceOf(BadExperimentException.class)
                .hasMessage(
                        "run 0 of setting 0 in the folder of results is not what it is when it is run now: Earshot or"
                                + " the algorithm has changed since; " + ResultFolder.REMEDY);
    }

    @Test
    void a_cell_that_is_known_well_enough_has_no_further_runs() throws Exception {
        String both = "protocol: ToyLastVoting\nn: 3\nloss: [0, 0.3]\ntimeout: 10ms\nrepetitions: 200\n";
        List<Run> runs = run(both + "until: p50 within 5%\n", folder, 2);

        long certain = runs.stream().filter(run -> run.setting() == 0).count();
        long uncertain = runs.stream().filter(run -> run.setting() == 1).count();
        assertThat(certain).isEqualTo(20);
        assertThat(uncertain).isGreaterThan(20);
    }

    @Test
    void instances_that_come_after_one_that_is_never_decided_are_undecided_too() throws Exception {
        Experiment experiment =
                Toys.read("protocol: ToyLastVoting\nn: 3\ncrash: p0@50ms + p1@50ms\ntimeout: 10ms\nlimit: 1s\n"
                        + "instances: 100\nrepetitions: 2\n");

        SettingSummary setting = Summary.of(
                        experiment, ExperimentRunner.run(experiment, folder, 1, (done, all, earlier) -> {}))
                .settings()
                .get(0);

        // one after the other, 20 ms each: two are decided before the crash, and the third never
        assertThat(setting.instances()).isEqualTo(200);
        assertThat(setting.sum(Metric.PROPOSED)).isEqualTo(6);
        assertThat(setting.sum(Metric.DECIDED)).isEqualTo(4);
        assertThat(setting.decided().orElseThrow().estimate()).isEqualTo(0.02);
    }

    @Test
    void an_instance_that_nobody_can_decide_counts_as_undecided() throws Exception {
        List<Run> runs = run(
                "protocol: ToyLastVoting\nn: 3\ncrash: p0 + p1\ntimeout: 10ms\nlimit: 1s\nrepetitions: 1\n", folder, 1);

        assertThat(measured(runs, 0, Metric.DECIDED)).isZero();
        assertThat(measured(runs, 0, Metric.LATENCY)).isInfinite();
        assertThat(measured(runs, 0, Metric.THROUGHPUT)).isZero();
        assertThat(measured(runs, 0, Metric.MAJORITY)).isZero();
    }

    @Test
    void a_window_overlaps_instances_and_arrivals_come_at_their_rate() throws Exception {
        List<Run> runs = run(
                "protocol: ToyLastVoting\nn: 3\nload: [sequential, window(20), rate(1000/s)]\ninstances: 200\n"
                        + "timeout: 1s\nrepetitions: 1\n",
                folder,
                1);

        assertThat(measured(runs, 0, Metric.THROUGHPUT)).isCloseTo(50, within(1e-6));
        assertThat(measured(runs, 1, Metric.THROUGHPUT)).isCloseTo(1000, within(1e-6));
        assertThat(measured(runs, 2, Metric.THROUGHPUT)).isBetween(750.0, 1250.0);
        assertThat(runs).allMatch(run -> run.measured().get(Metric.DECIDED) == 200);
    }

    @Test
    void after_the_network_has_become_good_a_decision_comes_soon() throws Exception {
        List<Run> runs = run(
                "protocol: ToyLastVoting\nn: 3\nloss: 1\nchange-at: 200ms\nlater-loss: 0\ntimeout: 20ms\n"
                        + "repetitions: 1\n",
                folder,
                1);

        assertThat(measured(runs, 0, Metric.DECIDED)).isEqualTo(1);
        assertThat(measured(runs, 0, Metric.AFTER_CHANGE)).isBetween(1e6, 200e6);
        assertThat(measured(runs, 0, Metric.LATENCY) - measured(runs, 0, Metric.AFTER_CHANGE))
                .isEqualTo(200e6);
    }

    @Tag("medium")
    @Test
    void instances_that_kept_their_assumptions_and_saw_a_good_phase_are_counted() throws Exception {
        Experiment experiment = Toys.read(
                "protocol: [ToyOneThirdRule, ToyFloodMin]\nn: 3\nloss: [0, 0.3]\ntimeout: 10ms\n"
                        + "delay: uniform(1ms, 4ms)\ncatch-up: never\ninstances: 20\nrepetitions: 20\nsynchrony: acknowledged\n");
        List<SettingSummary> settings = Summary.of(
                        experiment, ExperimentRunner.run(experiment, folder, 2, (done, all, earlier) -> {}))
                .settings();

        // nothing is lost: two uniform rounds at once
        assertThat(settings.get(0).sum(Metric.KEPT)).isEqualTo(400);
        assertThat(settings.get(0).sum(Metric.GOOD)).isEqualTo(400);
        assertThat(settings.get(0)
                        .quantile(Metric.UNTIL_GOOD, 0.5)
                        .orElseThrow()
                        .estimate())
                .isZero();
        assertThat(settings.get(0).quantile(Metric.KERNEL, 0.5).orElseThrow().estimate())
                .isEqualTo(3);
        // OneThirdRule assumes nothing, and mostly decides without good phases; messages come before a round has begun
        assertThat(settings.get(1).sum(Metric.KEPT)).isEqualTo(400);
        assertThat(settings.get(1).sum(Metric.GOOD)).isBetween(1.0, 399.0);
        assertThat(settings.get(1).sum(Metric.EARLY)).isPositive();
        // FloodMin assumes that nothing is lost but by a crash
        assertThat(settings.get(2).sum(Metric.KEPT)).isEqualTo(400);
        assertThat(settings.get(3).sum(Metric.KEPT)).isBetween(1.0, 399.0);
        assertThat(settings.get(3).sum(Metric.BROKEN))
                .isBetween(1.0, 400 - settings.get(3).sum(Metric.KEPT));
        Interval kept = settings.get(3).proportion(Metric.KEPT, Metric.WATCHED).orElseThrow();
        assertThat(kept.estimate()).isEqualTo(settings.get(3).sum(Metric.KEPT) / 400);
        assertThat(kept.low()).isLessThan(kept.estimate());
    }

    @Test
    void a_process_that_waits_strictly_waits_for_ever_for_what_was_lost() throws Exception {
        List<Run> runs = run(
                "protocol: ToyOneThirdRule\nn: 4\ndelay: uniform(1ms, 9ms)\nclose: all\ntimeout: never\n"
                        + "catch-up: never\nloss: [0, 0.5]\nlimit: 1s\nrepetitions: 1\n",
                folder,
                1);

        assertThat(measured(runs, 0, Metric.DECIDED)).isEqualTo(1);
        assertThat(measured(runs, 0, Metric.COMPLETE)).isEqualTo(measured(runs, 0, Metric.ROUNDS_SEEN));
        assertThat(measured(runs, 1, Metric.DECIDED)).isZero();
        assertThat(measured(runs, 1, Metric.TIMEOUT)).isZero();
    }

    @Test
    void an_instance_of_which_no_round_was_looked_at_counts_neither_as_kept_nor_as_broken() throws Exception {
        Experiment experiment =
                Toys.read("protocol: ToyFloodMin\nn: 3\ntimeout: never\nclose: all\nloss: 1\nlimit: 1s\n"
                        + "catch-up: never\nsynchrony: acknowledged\nrepetitions: 3\n");

        SettingSummary setting = Summary.of(
                        experiment, ExperimentRunner.run(experiment, folder, 1, (done, all, earlier) -> {}))
                .settings()
                .get(0);

        assertThat(setting.sum(Metric.PROPOSED)).isEqualTo(3);
        assertThat(setting.sum(Metric.WATCHED)).isZero();
        assertThat(setting.sum(Metric.KEPT)).isZero();
        assertThat(setting.proportion(Metric.KEPT, Metric.WATCHED)).isEmpty();
        assertThat(setting.proportion(Metric.COMPLETE, Metric.ROUNDS_SEEN)).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_column_has_a_name_of_its_own_and_a_tail_has_enough_values() throws Exception {
        List<Run> few = run("protocol: ToyLastVoting\ninstances: 99\nrepetitions: 99\n", folder.resolve("few"), 1);
        List<Run> many = run("protocol: ToyLastVoting\ninstances: 100\nrepetitions: 1\n", folder.resolve("many"), 1);

        assertThat(Rows.header(Toys.read("protocol: ToyLastVoting\njournal: 1ms\nwarm-up: 1ms\n"), "", Rows.LAYOUT)
                        .split(","))
                .doesNotHaveDuplicates();
        assertThat(measured(few, 0, Metric.LATENCY_P99)).isNaN();
        assertThat(measured(many, 0, Metric.LATENCY_P99)).isEqualTo(20e6);
        Setting setting = Toys.read("protocol: ToyLastVoting\n").settings().get(0);
        assertThat(SettingSummary.of(setting, few).tail(Metric.LATENCY, 0.99)).isEmpty();
        assertThat(SettingSummary.of(setting, few).tail(Metric.LATENCY, 0.9)).isPresent();
        assertThat(SettingSummary.of(setting, few.subList(0, 2)).tail(Metric.LATENCY, 0.9))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void settings_on_akka_take_turns_in_a_drawn_order_after_a_warm_up_that_is_not_measured() throws Exception {
        Experiment experiment = Toys.read("protocol: ToyOneThirdRule\nn: 3\ndelay: none\ntimeout: [1s, 2s, 3s]\n"
                + "engine: akka\nrepetitions: 8\nseed: 5\n");
        List<String> order = new ArrayList<>();

        List<Run> runs = ExperimentRunner.run(experiment, folder, 1, (done, all, earlier) -> order.add(last(folder)));

        List<Integer> settings =
                order.stream().map(row -> Integer.parseInt(row.split(",")[0])).toList();
        // every repetition has each setting once, and not always in the same order
        List<List<Integer>> turns = new ArrayList<>();
        for (int i = 0; i < settings.size(); i += 3) {
            turns.add(settings.subList(i, i + 3));
            assertThat(settings.subList(i, i + 3)).containsExactlyInAnyOrder(0, 1, 2);
        }
        assertThat(new HashSet<>(turns)).hasSizeGreaterThan(1);
        assertThat(runs).hasSize(24).allMatch(run -> run.measured().get(Metric.COLD) == 0);
    }

    /** The run that was kept last, as a row. */
    private static String last(Path folder) {
        try {
            List<String> rows = Files.readAllLines(folder.resolve("runs.log"));
            return rows.get(rows.size() - 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_run_to_whose_setting_the_warm_up_did_not_come_is_cold_once() {
        WarmUp none = new WarmUp();
        Setting setting = Toys.read("protocol: ToyOneThirdRule\n").settings().get(0);

        assertThat(List.of(none.isFirst(setting), none.isFirst(setting))).containsExactly(true, false);
    }

    /** A policy of a user that is wrong. */
    public static final class Hasty implements TimeoutPolicy {
        @Override
        public Timeouts forProcess(int n, int roundsPerPhase) {
            return (kind, expired) -> -expired;
        }
    }

    @Test
    void a_policy_that_gives_no_time_is_refused() {
        assertThatThrownBy(() -> run(
                        "protocol: ToyOneThirdRule\nn: 3\ntimeout: class:" + Hasty.class.getName()
                                + "\nrepetitions: 1\n",
                        folder,
                        1))
                .isInstanceOf(RefusedException.class)
                .hasMessageMatching(
                        "the timeout policy .*Hasty.* gives 0 ns for round 0; a timeout is from 1 ns to 365 days");
    }

    /** A delay of a user that is wrong. */
    public static final class Torn implements Delay {
        @Override
        public long nanos(RandomGenerator random) {
            throw new IllegalStateException("no delay today");
        }
    }

    @Test
    void a_delay_that_throws_is_refused_on_either_engine() {
        for (String engine : List.of("simulated", "akka")) {
            assertThatThrownBy(() -> run(
                            "protocol: ToyOneThirdRule\ndelay: class:" + Torn.class.getName()
                                    + "\nrepetitions: 1\nengine: " + engine + "\n",
                            folder.resolve(engine),
                            1))
                    .as(engine)
                    .isInstanceOf(RefusedException.class)
                    .hasMessage(
                            "the delay class:" + Torn.class.getName() + " threw IllegalStateException: no delay today;"
                                    + " it must return a number of nanoseconds for every message");
        }
    }

    @Test
    void a_synchronous_algorithm_is_refused_until_that_is_acknowledged_and_its_broken_claims_are_counted()
            throws Exception {
        String text = "protocol: ToyFloodMin\nn: 3\nloss: 0.5\ntimeout: 10ms\nrepetitions: 20\n";

        assertThatThrownBy(() -> run(text, folder, 1)).hasMessageContaining("is synchronous");
        Experiment experiment = Toys.read(text + "synchrony: acknowledged\n");
        List<Run> runs =
                ExperimentRunner.run(experiment, folder.resolve("acknowledged"), 1, (done, all, earlier) -> {});

        Run broken = Summary.of(experiment, runs).broken().orElseThrow();
        BrokenRun again =
                ExperimentRunner.broken(experiment.settings().get(0), broken).orElseThrow();
        assertThat(again.trace().violation()).isPresent();
        assertThat(again.brokenAssumption()).isPresent();
    }

    @Tag("medium")
    @Test
    void an_instance_in_which_code_throws_is_refuted_with_its_run_on_either_engine() throws Exception {
        for (String engine : List.of("simulated", "akka")) {
            record Outcome(Experiment experiment, List<Run> runs) {}
            Outcome outcome =
                    GrowingLimit.until(it -> it.runs().get(0).measured().get(Metric.PROPOSED) > 0, millis -> {
                        Experiment experiment = Toys.read("protocol: Waiting\nn: 2\ndelay: none\ntimeout: 20ms\nlimit: "
                                + millis + "ms\n" + "instances: 2\nrepetitions: 1\nengine: " + engine + "\n");
                        return new Outcome(
                                experiment,
                                ExperimentRunner.run(
                                        experiment, folder.resolve(engine + millis), 1, (done, all, earlier) -> {}));
                    });
            Experiment experiment = outcome.experiment();
            List<Run> runs = outcome.runs();

            assertThat(runs.get(0).measured().get(Metric.BROKEN)).as(engine).isPositive();
            assertThat(runs.get(0).measured().get(Metric.DECIDED)).isZero();
            assertThat(ExperimentRunner.broken(experiment.settings().get(0), runs.get(0)))
                    .hasValueSatisfying(run -> {
                        assertThat(run.violation().claim()).isEqualTo("definedness");
                        assertThat(run.violation().falsePart())
                                .isEqualTo("Waiting.Step.send of p0 in round 1 threw IllegalStateException: zero");
                        assertThat(run.trace().violation()).contains(run.violation());
                    });
        }
    }

    @Tag("medium")
    @Test
    void whatever_goes_wrong_the_results_are_the_same_bytes_again() throws Exception {
        String text = "protocol: [ToyLastVoting, ToyOneThirdRule]\nn: 4\ndelay: regions\nloss: bursts(0.1, length 3)\n"
                + "duplication: 0.1\norder: [any, fifo]\nbandwidth: link(2000/s, queue 20)\n"
                + "adversary: coordinator(delay 20ms, phases 2)\npartition: random(every 300ms, lasting 50ms)\n"
                + "crash: random(every 500ms, lasting 100ms)\npause: random(every 100ms, lasting 10ms)\n"
                + "compute: 10us + p1 1ms\nclocks: drift(0.1)\nstart: spread(5ms)\nchange-at: uniform(0ms, 500ms)\n"
                + "later-loss: 0.01\ninstances: 5\nload: window(3)\nrepetitions: 5\n";

        List<Run> runs = run(text, folder.resolve("one"), 1);
        run(text, folder.resolve("two"), 2);

        assertThat(folder.resolve("one/runs.csv")).hasSameBinaryContentAs(folder.resolve("two/runs.csv"));
        assertThat(runs).hasSize(20).allMatch(run -> run.measured().get(Metric.BROKEN) == 0);
        assertThat(runs).anyMatch(run -> run.measured().get(Metric.DECIDED) == 5);
    }
}
