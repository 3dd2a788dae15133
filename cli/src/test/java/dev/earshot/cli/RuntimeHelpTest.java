package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A study says how much the runtime helped, and measures the rounds alone if it is asked to. */
class RuntimeHelpTest {
    private static final String PLAIN = "rules: 0.8; to measure the timeout alone, use --set rules=plain";
    private static final String FELL_BACK = ": 4 instances fell back to timed rounds";

    @TempDir
    Path folder;

    /** Decides in the first round in which it hears more than two thirds. */
    public static class Unclaimed extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public boolean enough(Mailbox<Integer> in) {
                return 3 * in.size() > 2 * n();
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!decided() && enough(in)) {
                    decide(0);
                }
            }
        }
    }

    /** The same rounds, with the claims that let results be told. */
    public static final class Claimed extends Unclaimed {
        static final class Claims implements Specification<Claimed> {
            @Override
            public void specify(Spec<Claimed> spec) {
                spec.property("agreement", Consensus.agreement());
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }

    /** The timeout is below the round trip of 180 ms, so only timed rounds decide. */
    private Study belowTheRoundTrip() {
        return Study.in(folder, "protocol=LastVoting", "n=5", "delay=90ms", "timeout=120ms")
                .with("rules=0.8", "warm-up=none", "limit=10s", "repetitions=4");
    }

    private Study lossy() {
        return Study.in(folder, "protocol=" + Unclaimed.class.getName() + "," + Claimed.class.getName())
                .with("n=4", "delay=2ms", "timeout=10ms", "random-numbers=shared", "warm-up=none");
    }

    @Test
    void simulated_runs_say_how_many_fell_back() {
        String command = "simulate LastVoting --n 5 --delay 90ms --timeout 120ms --runs 2 --limit 5s --rules ";

        assertThat(Ran.in(folder, (command + "0.8").split(" ")).out())
                .contains("  fallback: 2 instances fell back to timed rounds\n", " decided=2 ", " fell_back=2");
        assertThat(Ran.in(folder, (command + "0.8-fallback").split(" ")).out())
                .contains(" decided=0 ")
                .doesNotContain("fallback:", "fell_back");
    }

    @Tag("medium")
    @Test
    void the_table_the_files_and_the_report_count_them_also_after_resuming() throws IOException {
        Study study = belowTheRoundTrip().with("timeout=120ms,190ms");

        Ran ran = study.run("--out", "e");

        assertThat(ran.out())
                .contains("  fell back", "  4 of 4", "  0 of 4", "  fallback: 4 instances fell back to timed rounds\n")
                .contains(" refuted=0 fell_back=4");
        assertThat(RunRows.withoutMeasures(folder.resolve("e/runs.csv")))
                .map(row -> row.replaceFirst(".*,([^,]*,[^,]*)(,[^,]*){5}$", "$1"))
                .containsExactly("fell_back,overridden", "1,1", "1,1", "1,1", "1,1", "0,0", "0,0", "0,0", "0,0");
        assertThat(folder.resolve("e/report.html"))
                .content()
                .contains("fallback: 4 instances", ">4 of 4</td>")
                .doesNotContain("warning:");
        assertThat(study.run("--out", "e").out()).isEqualTo(ran.out());
    }

    @Tag("medium")
    @Test
    void a_ranking_names_its_rules_once_whether_help_was_counted_or_not() {
        Study unhelped = belowTheRoundTrip().with("timeout=190ms,200ms");

        assertThat(unhelped.run("--out", "e").out()).containsOnlyOnce(PLAIN).doesNotContain("fallback:");
        assertThat(folder.resolve("e/report.html")).content().containsOnlyOnce(PLAIN);
        assertThat(unhelped.with("timeout=120ms,190ms").run("--out", "helped").out())
                .containsOnlyOnce(PLAIN)
                .contains("lowest mean latency: timeout=190ms; worse: 120ms\n", "fallback: 4 instances");
        assertThat(unhelped.with("rules=plain").run("--out", "plain").out()).contains("  rules: plain\n");
    }

    @Tag("medium")
    @Test
    void a_search_names_its_rules_once_and_counts_the_help() {
        assertThat(belowTheRoundTrip()
                        .run("tune", "--over", "timeout=150ms..400ms")
                        .out())
                .contains("  fallback: ", "  best: ")
                .containsOnlyOnce(PLAIN);
    }

    @Tag("medium")
    @Test
    void a_comparison_names_its_rules_once_and_counts_the_help_of_each_side() {
        belowTheRoundTrip().run("--out", "helped");
        belowTheRoundTrip().with("timeout=190ms").run("--out", "quick");
        belowTheRoundTrip().with("timeout=170ms").run("--out", "slow");

        assertThat(compared("slow", "helped"))
                .contains("better", "  the second" + FELL_BACK, "  the first" + FELL_BACK)
                .containsOnlyOnce(PLAIN);
        assertThat(compared("helped", "quick"))
                .contains("better", "  the first" + FELL_BACK)
                .doesNotContain("the second:");
    }

    private String compared(String first, String second) {
        return Ran.in(folder, "experiment", "compare", first, second, "--ignore", "timeout")
                .out();
    }

    /** A process hears two of three others with probability 1/2, and the last of four such processes counts. */
    @Tag("medium")
    @Test
    void plain_rounds_take_as_long_as_lock_step_rounds_whatever_the_claims_are() throws IOException {
        double rounds = IntStream.range(0, 60)
                .mapToDouble(r -> 1 - Math.pow(1 - Math.pow(0.5, r), 4))
                .sum();
        double standardError = 17.4 / Math.sqrt(400);

        JsonNode cells = lossy().with(
                        "loss=0.5", "close=timeout-only", "catch-up=never", "rules=plain", "repetitions=400")
                .cells();

        assertThat(cells).hasSize(2).allSatisfy(cell -> {
            assertThat(cell.get("decided").asInt()).isEqualTo(400);
            assertThat(Study.mean(cell)).isCloseTo(10 * rounds, within(3 * standardError));
        });
    }

    @Tag("medium")
    @Test
    void claims_change_the_latency_only_through_telling() throws IOException {
        JsonNode cells = lossy().with("loss=0.7", "rules=plain,0.8 - telling,0.8", "repetitions=30")
                .cells();

        assertThat(cells.get(3).get("instance_latency_ns"))
                .isEqualTo(cells.get(0).get("instance_latency_ns"));
        assertThat(cells.get(4).get("instance_latency_ns"))
                .isEqualTo(cells.get(1).get("instance_latency_ns"));
        assertThat(Study.mean(cells.get(5))).isLessThan(Study.mean(cells.get(2)));
        assertThat(cells.get(5).at("/origins/told/results").asInt()).isPositive();
    }

    /** The first timeouts are far below the delay, so the instance takes more than ten of them on any machine. */
    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"akka", "processes"})
    void runs_in_real_time_count_them(String engine) throws IOException {
        JsonNode cells = Study.in(folder, "protocol=LastVoting", "n=2", "delay=200ms", "timeout=backoff(5ms, 2, 5s)")
                .with("rules=0.8", "limit=5m", "repetitions=1", "engine=" + engine)
                .cells();

        assertThat(cells.at("/0/origins/fell_back").asInt()).isEqualTo(1);
    }

    /** The first instance falls back, and the later ones get longer timeouts from what it has found. */
    private Study shortBackoff() {
        return Study.in(
                        folder,
                        "protocol=LastVoting",
                        "n=3",
                        "delay=uniform(80ms, 100ms)",
                        "timeout=backoff(10ms, 2, 2s)")
                .with("instances=60", "limit=900s", "repetitions=2");
    }

    @Test
    void every_instance_with_a_lengthened_timeout_counts() {
        assertThat(shortBackoff().run().out())
                .contains(
                        " 120 of 120 ",
                        "  overridden: in 120 instances, timeouts were changed or rounds held back\n",
                        "  fallback: 2 instances",
                        "  rules: default@0.11; to measure the timeout alone, use --set rules=plain\n")
                .endsWith(" overridden=120\n");
    }

    @Tag("medium")
    @Test
    void the_setting_that_the_report_names_measures_the_timeout_alone() throws IOException {
        JsonNode cell = shortBackoff().with("rules=plain").cells().get(0);

        assertThat(Study.mean(cell)).isGreaterThan(800);
        assertThat(cell.requiredAt("/origins/overridden").asInt()).isZero();
    }

    @Tag("medium")
    @Test
    void a_study_of_release_0_7_says_what_it_did_not_count() {
        Path study = Repository.root().resolve("cli/src/test/resources/releases/0.7.0/studies/outage");
        String uncounted = " runs did not count where timeouts were changed or rounds held back";

        assertThat(Ran.in(folder, "merge", study.resolve("shards").toString(), "--out", "e")
                        .out())
                .contains("  overridden: unknown, since ", uncounted, " fell_back=166")
                .doesNotContain("overridden=");
        assertThat(folder.resolve("e/report.html")).content().contains(uncounted);
        assertThat(compared("e", "e")).contains(uncounted);
    }

    /** These files are of version 4 of shards and version 5 of the columns. They are never edited. */
    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"simulate, 3", "experiment, 10"})
    void frozen_shards_keep_their_overridden_instances(String command, int overridden) {
        Path frozen = Repository.root().resolve("cli/src/test/golden/shard-4").resolve(command);

        assertThat(Ran.in(folder, "merge", frozen.toString(), "--out", "e").out())
                .endsWith(" overridden=" + overridden + "\n");
        if (command.equals("experiment")) {
            assertThat(folder.resolve("e/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
        }
    }

    /** Flow control raises the timeouts to two round trips, which no machine makes shorter than 800 ms. */
    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"simulated", "akka", "processes"})
    void every_engine_counts_timeouts_that_were_raised_without_a_fallback(String engine) throws IOException {
        JsonNode cells = Study.in(folder, "protocol=LastVoting", "n=2", "delay=200ms", "timeout=backoff(600ms, 2, 60s)")
                .with(
                        "rules=default - fallback,plain",
                        "warm-up=none",
                        "load=window(6)",
                        "instances=18",
                        "limit=5m",
                        "repetitions=1",
                        "engine=" + engine)
                .cells();

        assertThat(cells.requiredAt("/0/origins/overridden").asInt()).isPositive();
        assertThat(cells.requiredAt("/1/origins/overridden").asInt()).isZero();
    }

    /** A back-off that refuses to be asked about more expired timers than it was told of. */
    public static final class Watchful implements TimeoutPolicy {
        @Override
        public Timeouts forProcess(int n, int roundsPerPhase) {
            return new Timeouts() {
                private int ranOut;
                private int lastExpired;

                @Override
                public void ranOut(int kind) {
                    ranOut++;
                }

                @Override
                public long nanos(int kind, int expired) {
                    if (expired > lastExpired + ranOut) {
                        throw new IllegalStateException("no such timer has run out");
                    }
                    if (expired > 0) {
                        lastExpired = expired;
                        ranOut = 0;
                    }
                    return 10_000_000L << Math.min(expired, 8);
                }
            };
        }
    }

    @Tag("medium")
    @Test
    void a_users_policy_is_asked_only_about_timers_that_ran_out_and_is_still_helped() throws IOException {
        Study study = shortBackoff().with("timeout=class:" + Watchful.class.getName(), "warm-up=0");

        assertThat(Study.mean(study.cells().get(0))).isLessThan(400);
    }
}
