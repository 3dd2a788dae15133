package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Rows;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.LatencyStatistic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a short timeout with a long one where a fault is rare. */
class LastingFaultsTest {
    private static final double TOLERANCE = 0.05;
    private static final int POPULATION = 300;

    @TempDir
    Path folder;

    private Path study(String faults, String timeout, int runs) throws InterruptedException {
        return study("ToyLastVoting", faults, timeout, runs);
    }

    private Path study(String protocol, String faults, String timeout, int runs) throws InterruptedException {
        Path out = folder.resolve(protocol + timeout);
        String text = "protocol: " + protocol
                + (faults.contains("limit:") ? "" : "\nlimit: 10s")
                + "\ninstances: 20\nrandom-numbers: shared\nmonitor: 1%\nrepetitions: " + runs
                + "\ntimeout: " + timeout + "\n" + faults.replace("; ", "\n") + "\n";
        ExperimentRunner.run(Toys.read(text), out, 1, (done, all, earlier) -> {});
        return out;
    }

    private static Comparison compare(Path first, Path second) {
        return Comparison.of(first, second, Set.of(Key.TIMEOUT, Key.PROTOCOL));
    }

    @Test
    void a_crash_that_no_run_had_could_have_slowed_a_whole_run() throws InterruptedException {
        String crashes = "crash: random(every 1000s, lasting 10s)";

        Comparison comparison = compare(study(crashes, "20ms", 20), study(crashes, "50ms", 20));

        CostRatio mean = comparison.ratios(comparison.settings().get(0)).get(Criterion.MEAN);
        assertThat(mean.estimate()).isEqualTo(1);
        // 3.7 runs of 20, each of whose instances waits 50 ms on top of its 20
        assertThat(mean.high()).isBetween(1.45, 1.47);
        assertThat(comparison.undecided(TOLERANCE)).hasSize(1);
    }

    @Test
    void equal_runs_do_not_clear_a_policy_that_would_meet_a_crash_otherwise() throws InterruptedException {
        String crashes = "crash: random(every 45s, lasting 10s)";
        Path fixed = study(crashes, "20ms", 20);

        assertThat(compare(fixed, study(crashes, "backoff(20ms, 10, 2s)", 20)).undecided(TOLERANCE))
                .hasSize(1);
        assertThat(compare(fixed, fixed).undecided(TOLERANCE)).isEmpty();
    }

    /** After the change, a round trip takes 30 ms. None of these runs meets it. */
    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"uniform(0ms, 100s)", "uniform(0ms, 0.0277h)", "uniform(50ms, 100s); warm-up: 60ms"})
    void a_short_timeout_is_not_cleared_before_runs_have_met_the_later_delays(String time) throws InterruptedException {
        String change = "delay: 1ms; later-delay: 15ms; change-at: " + time;

        Comparison comparison = compare(study(change, "40ms", 400), study(change, "5ms", 400));

        assertThat(comparison.regressions(TOLERANCE)).isEmpty();
        assertThat(comparison.undecided(TOLERANCE)).hasSize(1);
    }

    @Tag("medium")
    @Test
    void nor_before_they_have_met_the_later_losses() throws InterruptedException {
        String change = "later-loss: 0.7; change-at: uniform(0s, 100s)";

        Comparison comparison = compare(
                study("ToyOneThirdRule", change, "12ms", 200),
                study("ToyOneThirdRule", change, "backoff(12ms, 2, 2s)", 200));

        assertThat(comparison.regressions(TOLERANCE)).isEmpty();
        assertThat(comparison.undecided(TOLERANCE)).hasSize(1);
    }

    /** OneThirdRule takes half as long, but waits for as long as any of its three processes is down. */
    @Tag("medium")
    @Test
    void an_algorithm_is_not_cleared_before_runs_have_met_the_crashes_that_it_cannot_bear()
            throws InterruptedException {
        String crashes = "n: 3; journal: 0ms; crash: random(every 100s, lasting 5s)";

        Comparison comparison =
                compare(study("ToyLastVoting", crashes, "20ms", 20), study("ToyOneThirdRule", crashes, "20ms", 20));

        CostRatio mean = comparison.ratios(comparison.settings().get(0)).get(Criterion.MEAN);
        assertThat(mean.estimate()).isLessThan(0.6);
        assertThat(comparison.undecided(TOLERANCE)).hasSize(1);
    }

    /** Each process may be one that an algorithm needs, so the crashes of the others show nothing. */
    @Tag("medium")
    @Test
    void nor_before_they_have_met_ten_crashes_of_each_process() throws InterruptedException {
        // the runs of OneThirdRule take 4 s in all, so they meet about 20 crashes: three of each process
        String crashes = "n: 7; journal: 0ms; crash: random(every 1400ms, lasting 1ms)";

        Comparison comparison =
                compare(study("ToyLastVoting", crashes, "20ms", 20), study("ToyOneThirdRule", crashes, "20ms", 20));

        CostRatio mean = comparison.ratios(comparison.settings().get(0)).get(Criterion.MEAN);
        assertThat(mean.estimate()).isLessThan(0.6);
        assertThat(mean.verdict(TOLERANCE)).isEqualTo(CostRatio.Verdict.CANNOT_TELL);
    }

    /** OneThirdRule is quicker before and after the crash, in which it decides nothing. */
    @Tag("medium")
    @Test
    void a_stall_that_begins_in_the_warm_up_is_a_gap_from_its_end_and_is_not_judged() throws InterruptedException {
        String stall = "n: 3; journal: 0ms; warm-up: 110ms; crash: p2@90ms..5s";

        Comparison comparison =
                compare(study("ToyLastVoting", stall, "20ms", 10), study("ToyOneThirdRule", stall, "20ms", 10));

        assertThat(comparison.withGoal(LatencyStatistic.GAP).undecided(TOLERANCE))
                .hasSize(1);
        assertThat(comparison
                        .allSecond()
                        .get(0)
                        .sample(LatencyStatistic.GAP)
                        .orElseThrow()
                        .estimate(LatencyStatistic.GAP))
                .isBetween(4.89e9, 5.5e9);
    }

    @Test
    void a_random_fault_may_have_a_decimal_comma() throws InterruptedException {
        Path study = study(
                "pause: random(every 2 min, lasting 0,5 sec); crash: random(every 1,5 min, lasting 1s)", "20ms", 4);

        assertThat(compare(study, study).regressions(TOLERANCE)).isEmpty();
    }

    /** The truth is what all runs of a population say, and each comparison has a random sample of them. */
    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(
            strings = {
                // a majority can be down for longer than ten seconds, and runs that reach the limit give no answer
                "n: 7; crash: random(every 3s, lasting 10s); limit: 600s",
                "n: 7; crash: random(every 3s, lasting 10s); load: rate(50/s)",
                "pause: random(every 5s, lasting 50ms)",
                "partition: random(every 1s, lasting 100ms)",
                "change-at: uniform(0ms, 4s); later-loss: 0.2",
                "loss: bursts(0.1, length 50)",
                "loss: gilbert-elliott(to-bad 0.002, to-good 0.05, good 0, bad 0.8)",
                "loss: 0.002",
                "delay: pareto(scale 3ms, shape 2)",
                "bandwidth: link(400/s, queue 1); load: rate(20/s)",
                "adversary: coordinator(cut, phases 1)",
                "compute: 1ms; clocks: drift(0.1); start: spread(10ms)"
            })
    void at_most_one_in_twenty_confident_answers_is_wrong(String faults) throws Exception {
        List<Path> studies = List.of(study(faults, "20ms", POPULATION), study(faults, "200ms", POPULATION));
        Random random = new Random(1);
        int confident = 0;
        int wrong = 0;
        for (List<Path> pair : List.of(studies, List.of(studies.get(1), studies.get(0)))) {
            Comparison whole = compare(pair.get(0), pair.get(1));
            Map<Criterion, CostRatio> truth = whole.ratios(whole.settings().get(0));
            boolean isMeanWorse = truth.get(Criterion.MEAN).estimate() > 1 + TOLERANCE;
            boolean isAnyWorse = truth.values().stream().anyMatch(ratio -> ratio.estimate() > 1 + TOLERANCE);
            for (int trial = 0; trial < 24; trial++) {
                long seed = random.nextLong();
                int runs = trial % 3 == 0 ? 150 : 20;
                Comparison some = compare(sample(pair.get(0), runs, seed), sample(pair.get(1), runs, seed));
                boolean worse = !some.regressions(TOLERANCE).isEmpty();
                if (worse || some.undecided(TOLERANCE).isEmpty()) {
                    confident++;
                    wrong += (worse ? !isAnyWorse : isMeanWorse) ? 1 : 0;
                }
            }
        }

        System.out.println(faults + ": " + wrong + " of " + confident + " confident answers are wrong, of 48");
        assertThat(confident).isPositive();
        assertThat(wrong).as("wrong among %d", confident).isLessThanOrEqualTo(confident / 20);
    }

    private static Path sample(Path study, int runs, long seed) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(study.resolve(Rows.FILE)));
        Collections.shuffle(lines.subList(1, lines.size()), new Random(seed));
        Path sample = Files.createDirectories(study.resolve("sample"));
        Files.write(sample.resolve(Rows.FILE), lines.subList(0, runs + 1));
        return sample;
    }
}
