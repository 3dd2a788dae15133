package dev.earshot.experiments.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.RequiredKeys;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.Toys;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.QuantileRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the advice as a whole. Many runs of each setting are the population, so the truth is known exactly. Small studies are
 * drawn from it, and at most 5 % of them may name a wrong winner, or have an interval that misses the truth.
 */
@Tag("heavy")
class KnownTruthTest {
    private static final int STUDIES = 400;

    /** The share of misses that an exact 95 % interval exceeds in one of a hundred tests of this size. */
    private static final double MOST_MISSES = 0.075;

    private static final List<LatencyStatistic> GOALS =
            List.of(LatencyStatistic.MEAN, LatencyStatistic.P90, LatencyStatistic.P99, LatencyStatistic.GAP);

    private final Map<String, Integer> counts = new TreeMap<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the first study of the manual | 8000 | 60  | loss: 0.1; timeout: [10ms, 20ms, 40ms, 80ms]
            rare timeouts                 | 1500 | 20  | loss: 0.02; timeout: [25ms, 200ms]; instances: 20
            a timed warm-up               | 1000 | 100 | loss: 0.05; timeout: [20ms, 40ms, 200ms]; instances: 30; warm-up: 300ms
            every run hangs               | 300  | 20  | loss: 0.05; timeout: [20ms, 60ms, 200ms]; duration: 1s; limit: 500ms; change-at: 800ms; later-delay: 20ms
            a few runs hang               | 800  | 20  | loss: 0.05; timeout: [20ms, 200ms]; instances: 60; limit: 6s; change-at: uniform(0s, 30s); later-delay: 20ms
            a crash                       | 600  | 30  | loss: 0.01; timeout: [15ms, 25ms, 100ms]; duration: 1s; crash: p0@500ms
            a change after the limit      | 300  | 20  | loss: 0.05; timeout: [20ms, 60ms, 200ms]; instances: 120; limit: 2s; change-at: 2200ms; later-delay: 20ms
            a late crash                  | 400  | 30  | loss: 0.02; timeout: [15ms, 25ms, 100ms]; instances: 120; limit: 2s; crash: p0@2s
            a long outage                 | 300  | 20  | loss: 0.02; timeout: ["backoff(20ms, 2, 1s)", "backoff(60ms, 2, 8s)"]; instances: 40; limit: 30s; partition: cut(all -> all)@300ms..70s
            recurring long outages        | 500  | 30  | loss: 0.02; timeout: [25ms, 200ms]; instances: 100; limit: 20s; partition: random(every 3s, lasting 1s)
            """)
    void few_studies_name_a_wrong_winner_and_intervals_cover_as_they_say(
            String name, int population, int runs, String keys) {
        Experiment experiment =
                Toys.read("protocol: ToyLastVoting\ndelay: uniform(1ms, 9ms)\nrules: plain\nmonitor: 0.01%\n"
                        + keys.replace("; ", "\n"));
        List<SettingSummary> truth = experiment.settings().stream()
                .map(setting -> SettingSummary.of(setting, population(setting, population)))
                .toList();
        SplittableRandom random = new SplittableRandom(1);

        for (int study = 0; study < STUDIES; study++) {
            List<SettingSummary> drawn =
                    truth.stream().map(all -> drawn(all, runs, random)).toList();
            judge(Ranking.of(new Summary(experiment, drawn)).get(0), truth);
        }

        System.out.println(name + ": " + counts);
        counts.forEach((what, count) -> {
            if (what.startsWith("wrong winner")) {
                assertThat(count).as(what).isLessThanOrEqualTo(STUDIES / 20);
            } else if (what.startsWith("missed")) {
                assertThat((double) count).as(what).isLessThanOrEqualTo(MOST_MISSES * STUDIES);
            }
        });
        assertThat(counts.keySet()).contains("intervals").anyMatch(what -> what.startsWith("right winner"));
    }

    /**
     * One event makes the short timeout the better one. The truth is that of runs that begin without a warm-up and go on for
     * ten instances' time after the event. A study moves the event, its warm-up and its end at random, often to within an instance of each
     * other.
     */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            crash: p0@%dms
            crash: p0@%dms..%dms
            partition: p0 | p1 p2@%dms..%dms
            later-loss: 0 + p0 -> all 1¶change-at: %dms¶end: first
            """)
    void a_study_whose_event_and_window_move_at_random_has_the_true_winner_or_none(String event) {
        SplittableRandom random = new SplittableRandom(2);
        for (int study = 0; study < 60; study++) {
            int at = random.nextInt(100, 400);
            int warmUp = random.nextInt(3) == 0 ? random.nextInt(500) : at - random.nextInt(-20, 100);
            int end = Math.max(warmUp + 1, at + random.nextInt(-100, 200));
            String fault = event.formatted(at, at + 60).replace('¶', '\n') + "\n";
            String window = "warm-up: " + (random.nextInt(8) == 0 ? warmUp / 20 : warmUp + "ms") + "\n"
                    + (random.nextBoolean() ? "duration: " + end + "ms" : "instances: " + (1 + (end - warmUp) / 20));
            Experiment moved = twoTimeouts(fault + window);
            Ranking ranking = ranked(moved);
            Ranking truth = ranked(twoTimeouts(fault + "duration: " + (at + 200) + "ms"));

            boolean isAnswered = isAccepted(moved) && ranking.obstacle().isEmpty();
            boolean isTrue = lowest(ranking).equals(lowest(truth));
            assertThat(isTrue || !isAnswered).as(fault + window).isTrue();
            count(isAnswered ? "answered" : isTrue ? "refused" : "refused, and would be wrong");
        }

        System.out.println(event + ": " + counts);
        assertThat(counts).containsKey("refused, and would be wrong");
        assertThat(counts.get("answered")).isGreaterThanOrEqualTo(8);
    }

    /** The value with the lowest estimate, so that no wide interval hides a window that was wrongly accepted. */
    private static Optional<String> lowest(Ranking ranking) {
        return ComparisonWithBest.of(ranking.settings(), ranking.goal()).map(ranking::valueOfX);
    }

    /** Without an event, the short timeout spoils phases and is slower. */
    private static Experiment twoTimeouts(String keys) {
        return Toys.read(
                "protocol: ToyLastVoting\ndelay: uniform(1ms, 9ms)\nrules: plain\nmonitor: 0.01%\ntimeout: [12ms, 2s]\nlimit: 5s\n"
                        + keys);
    }

    private static boolean isAccepted(Experiment experiment) {
        try {
            RequiredKeys.check(experiment, key -> true);
            return true;
        } catch (BadExperimentException e) {
            return false;
        }
    }

    private static Ranking ranked(Experiment experiment) {
        List<SettingSummary> settings = experiment.settings().stream()
                .map(setting -> SettingSummary.of(setting, population(setting, 8)))
                .toList();
        return Ranking.of(new Summary(experiment, settings)).get(0);
    }

    private static List<Run> population(Setting setting, int size) {
        return IntStream.range(0, size)
                .mapToObj(i -> {
                    long seed = setting.seed(0, i);
                    return new Run(setting.index(), i, seed, ExperimentRunner.simulated(setting, seed));
                })
                .toList();
    }

    /** Independent runs. One that is drawn twice counts twice, so each gets a seed of its own. */
    private static SettingSummary drawn(SettingSummary all, int size, SplittableRandom random) {
        List<Run> runs = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            Run run = all.runs().get(random.nextInt(all.runs().size()));
            runs.add(new Run(run.setting(), i, random.nextLong(), run.measured()));
        }
        return SettingSummary.of(all.setting(), runs);
    }

    private void judge(Ranking ranking, List<SettingSummary> truth) {
        for (LatencyStatistic goal : GOALS) {
            double best = truth.stream()
                    .mapToDouble(it -> ComparisonWithBest.score(it, goal))
                    .min()
                    .orElseThrow();
            ranking.winner(goal).ifPresent(winner -> {
                double score =
                        ComparisonWithBest.score(truth.get(winner.setting().index()), goal);
                count((score <= (1 + Ranking.TOLERANCE) * best ? "right" : "wrong") + " winner by " + goal.name());
            });
        }
        for (SettingSummary setting : ranking.settings()) {
            SettingSummary all = truth.get(setting.setting().index());
            String at = " at " + ranking.valueOfX(setting);
            for (LatencyStatistic goal : GOALS) {
                cover(
                        goal.name() + at,
                        setting.sample(goal).map(it -> it.interval(goal)),
                        all.sample(goal).orElseThrow().estimate(goal),
                        goal.isMean() ? 0 : QuantileRecorder.ERROR);
            }
            // the throughput of a run that hangs is a matter of its limit
            if (all.finishes()) {
                cover(
                        "throughput" + at,
                        setting.throughput(),
                        all.throughput().orElseThrow().estimate(),
                        0);
            }
        }
    }

    /** @param rounding the fraction to which the truth is known; that of a quantile comes from a histogram */
    private void cover(String what, Optional<Interval> interval, double truth, double rounding) {
        count("intervals");
        if (interval.filter(it -> it.low() <= truth * (1 + rounding) && truth * (1 - rounding) <= it.high())
                .isEmpty()) {
            count("missed " + what);
        }
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
