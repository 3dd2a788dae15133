package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.SimulatedRun;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.progress.RuntimeRule;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run in which no help was counted has exactly the latencies of plain rounds, but for three documented effects. */
@NullMarked
class UnhelpedRunsTest {
    private record Study(int seed, String algorithm, int n, List<String> lines) {
        static Study of(int seed) {
            SplittableRandom random = new SplittableRandom(seed);
            int millis = 8 + random.nextInt(random.nextBoolean() ? 40 : 200);
            String timeout = oneOf(
                    random,
                    "T",
                    "backoff(T, 2, 2s)",
                    "elastic(T, 2, 2s)",
                    "linear(T, 5ms, 1s)",
                    "adaptive(T, 1s)",
                    "random(T, 250ms)");
            return new Study(
                    seed,
                    oneOf(
                            random,
                            "LastVoting",
                            "Paxos",
                            "OneThirdRule",
                            "ChandraToueg",
                            "UniformVoting",
                            "TwoPhaseCommit"),
                    3 + random.nextInt(4),
                    List.of(
                            "timeout: " + timeout.replace("T", millis + "ms"),
                            "delay: "
                                    + oneOf(
                                            random,
                                            "5ms",
                                            "uniform(1ms, 9ms)",
                                            "exponential(1ms, mean 8ms)",
                                            "2ms + p0 <-> all 20ms"),
                            "loss: " + oneOf(random, "0", "0", "0.02", "0.15"),
                            "load: " + oneOf(random, "sequential", "window(6)", "rate(100/s)"),
                            "instances: " + oneOf(random, "1", "4", "20"),
                            oneOf(
                                    random,
                                    "crash: none",
                                    "crash: p0",
                                    "crash: p1@30ms",
                                    "pause: p1@10ms..200ms",
                                    "partition: p0 | p1 | p2@20ms..300ms",
                                    "clocks: p2 10"),
                            oneOf(
                                    random,
                                    "catch-up: swift",
                                    "catch-up: first",
                                    "close: all",
                                    "compute: 1ms",
                                    "journal: 1ms",
                                    "suspect-after: 50ms",
                                    "end: majority"),
                            "random-numbers: shared",
                            "monitor: 1%",
                            "limit: 3s"));
        }

        private static String oneOf(SplittableRandom random, String... choices) {
            return choices[random.nextInt(choices.length)];
        }

        Measurements under(String rules) {
            return under(rules, "auto");
        }

        /** The study's own line on suspicion comes later, and so wins. */
        private Measurements under(String rules, String suspectAfter) {
            Stream<String> first = Stream.of("rules: " + rules, "suspect-after: " + suspectAfter);
            Setting setting = Schedules.setting(
                    algorithm, n, Stream.concat(first, lines.stream()).toArray(String[]::new));
            return new SimulatedRun<>(setting.protocol(), setting.parameters(), seed, null).run();
        }

        /**
         * Plain rounds with the three effects that are not counted. A decided process is quiet. Silence is said. And
         * telling matters even if no result is taken over, where a message takes time to handle or a timer draws a random number.
         */
        private String reference(RuleSet rules) {
            boolean noticesMatter =
                    lines.stream().anyMatch(line -> line.matches("(compute:|journal:|timeout: random).*"));
            return "plain" + (rules.has(RuntimeRule.QUIET) ? " + quiet" : "")
                    + (rules.has(RuntimeRule.SILENCE) ? " + silence" : "")
                    + (noticesMatter && rules.has(RuntimeRule.TELLING) ? " + telling + early-telling" : "");
        }

        boolean differsFromPlainRounds(String rules, Measurements measured) {
            Measurements plain = under(reference(RuleSet.parse(rules)), RuleSet.suspectsUnder(rules) ? "1s" : "never");
            assertThat(plain.origins().overridden()).as("%s", this).isZero();
            return !latencies(plain).equals(latencies(measured));
        }

        private static List<Object> latencies(Measurements run) {
            return List.of(run.histogram().orElseThrow().text(), run.get(Metric.LATENCY_MEAN), run.get(Metric.FIRST));
        }
    }

    /** The studies that are not taken for helped, and yet differ from plain rounds. */
    private static List<Study> unexplained(String rules, int studies, Predicate<ResultOrigins> isHelped) {
        List<Study> differing = new ArrayList<>();
        int unhelped = 0;
        for (int seed = 0; seed < studies; seed++) {
            Study study = Study.of(seed);
            Measurements measured = study.under(rules);
            if (!isHelped.test(measured.origins())) {
                unhelped++;
                if (study.differsFromPlainRounds(rules, measured)) {
                    differing.add(study);
                }
            }
        }
        assertThat(unhelped).as("runs without help").isGreaterThan(studies / 3);
        return differing;
    }

    @Tag("medium")
    @Test
    void runs_without_counted_help_have_the_latencies_of_plain_rounds() {
        assertThat(unexplained(RuleSet.DEFAULT.row(), 250, UnhelpedRunsTest::isHelped))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void a_mutant_that_counts_only_fallbacks_and_told_results_is_caught() {
        assertThat(unexplained(RuleSet.DEFAULT.row(), 60, it -> it.fellBack() + it.told() > 0))
                .isNotEmpty();
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"default", "default - quiet - telling", "0.8"})
    void so_do_many_also_under_other_rules(String rules) {
        assertThat(unexplained(rules, 700, UnhelpedRunsTest::isHelped)).isEmpty();
    }

    private static boolean isHelped(ResultOrigins origins) {
        return origins.overridden() + origins.fellBack() + origins.told() > 0;
    }
}
