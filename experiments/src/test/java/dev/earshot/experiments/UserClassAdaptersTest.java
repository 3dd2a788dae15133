package dev.earshot.experiments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Metric;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.MessageLoss;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserClassAdaptersTest {
    @TempDir
    Path folder;

    public static final class Drifting implements Delay {
        private long level;

        @Override
        public long nanos(RandomGenerator random) {
            level += random.nextInt(1000);
            return level;
        }
    }

    static final class Medium {
        static final long[] SENT = {0};

        private Medium() {}
    }

    public static final class Crowded implements Delay {
        @Override
        public long nanos(RandomGenerator random) {
            return ++Medium.SENT[0];
        }
    }

    public record Telling(Context link, Duration base, int weight) implements Delay {
        public Telling {
            if (weight == 0) {
                throw new IllegalArgumentException("no weight");
            }
        }

        @Override
        public long nanos(RandomGenerator random) {
            return base.toNanos()
                    + weight * (10L * link.process().index() + link.receiver().index())
                    + link.now();
        }
    }

    public static final class Every implements MessageLoss {
        private final int period;
        private int sent;

        public Every(int period) {
            this.period = period;
        }

        @Override
        public boolean isLost(RandomGenerator random) {
            return ++sent % period == 0;
        }
    }

    public record Ageing(Context process, long jitter) implements TimeoutPolicy {
        @Override
        public Timeouts forProcess(int n, int roundsPerPhase) {
            return (kind, expired) -> 1_000_000 + process.now() + process.uniform(0, jitter);
        }
    }

    private static Experiment read(String lines) {
        return Toys.read("protocol: ToyOneThirdRule\n"
                + lines.replace("@", "class:" + UserClassAdaptersTest.class.getName() + "$")
                        .replace("; ", "\n"));
    }

    private static Faults faults(String lines) {
        return Faults.seeded(1).network(read(lines).onlySetting().parameters().network());
    }

    private static long[] fates(Faults faults, int from, int to, int count) {
        Faults.Sender sender = faults.from(Pid.of(from), 3);
        return LongStream.range(0, count).map(now -> sender.fate(to, 0, now)).toArray();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "delay: @Drifting",
                "delay: @Crowded",
                "loss: @Every(2)",
                "journal: @Drifting",
                "timeout: @Ageing(1000)",
                "timeout: random(1ms, 9ms)",
                "delay: correlated(5ms, 1ms, 0.9)"
            })
    void a_run_depends_on_its_seed_alone(String line) throws Exception {
        Experiment experiment = read(line + "; repetitions: 6; limit: 1s");
        for (int threads : new int[] {1, 3}) {
            ExperimentRunner.run(experiment, folder.resolve("t" + threads), threads, (done, all, earlier) -> {});
        }

        assertThat(folder.resolve("t3/runs.csv")).hasSameBinaryContentAs(folder.resolve("t1/runs.csv"));
    }

    @Test
    void static_fields_are_shared_by_the_links_of_one_run() {
        Faults run = faults("delay: @Crowded");

        assertThat(fates(run, 0, 1, 2)).containsExactly(1, 2);
        assertThat(fates(run, 2, 0, 2)).containsExactly(3, 4);
        assertThat(fates(faults("delay: @Crowded"), 0, 1, 2)).containsExactly(1, 2);
    }

    @Test
    void a_delay_gets_its_arguments_its_link_and_the_time() {
        assertThat(fates(faults("delay: @Telling(base 5 us, weight=10)"), 2, 1, 2))
                .containsExactly(5210, 5211);
    }

    @Test
    void a_policy_reads_the_clock_of_its_process() {
        Setting setting =
                read("timeout: @Ageing(0); delay: 1us; close: timeout-only").onlySetting();

        assertThat(ExperimentRunner.simulated(setting, 0).get(Metric.LATENCY)).isEqualTo(1e6 + 2e6);
    }

    @Test
    void single_links_have_their_own_models() {
        Faults faults = faults("delay: 5ns + p0 -> p1 50 ns; loss: @Every(2) + p1 -> all 0 + p1 -> p2 @Every(3)");

        assertThat(fates(faults, 0, 1, 3)).containsExactly(50, -1, 50);
        assertThat(fates(faults, 1, 0, 3)).containsExactly(5, 5, 5);
        assertThat(fates(faults, 1, 2, 3)).containsExactly(5, 5, -1);
    }

    @Test
    void a_class_on_one_link_is_part_of_what_a_stored_study_was_made_with() {
        assertThat(read("loss: 0.1 + p0 -> p1 @Every(3)").origins())
                .containsValue(CodeIdentity.withoutRuntime(Every.class));
    }

    @Test
    void arguments_are_swept() {
        assertThat(read("timeout: backoff({5 ms, 9ms}, factor {2,3}, 1s)")
                        .axes()
                        .get(Key.TIMEOUT))
                .containsExactly(
                        "backoff(5ms, factor 2, 1s)",
                        "backoff(5ms, factor 3, 1s)",
                        "backoff(9ms, factor 2, 1s)",
                        "backoff(9ms, factor 3, 1s)");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", quoteCharacter = '`', textBlock = """
            delay: @Telling(5ms)                :: which takes (Duration base, int weight)
            delay: @Telling(wait 1, base 5ms)   :: no parameter is named wait
            delay: @Telling(base 1ms, base 5ms) :: base is given twice
            delay: @Telling(5ms, 1.5)           :: '1.5' is not a whole number
            delay: @Telling(5ms, 0)             :: threw IllegalArgumentException: no weight
            delay: @Telling(0ms, -1)            :: ns; return 0 or more
            delay: @Telling(5ms, {1, 2})        :: --delay has several values
            delay: p0 -> p1 5ms                 :: the other links need a delay too
            delay: correlated(5ms, 1ms, 2)      :: correlation must be between -1 and 1
            loss: @Drifting                     :: does not implement dev.earshot.runtime.faults.MessageLoss
            loss: @Every(0)                     :: Every(0) threw ArithmeticException
            timeout: random(9ms, 5ms)           :: most = 5ms is below least = 9ms
            """)
    void a_wrong_model_is_blamed(String line, String message) {
        assertThatThrownBy(() -> ExperimentRunner.simulated(read(line).onlySetting(), 0))
                .isInstanceOfAny(RefusedException.class, BadExperimentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"'normal(9ms, 1ms)', 0", "'correlated(9ms, 1ms, 0.8)', 0.8"})
    void normal_delays_have_their_mean_deviation_and_correlation(String delay, double correlation) {
        double[] z = LongStream.of(fates(faults("delay: " + delay), 0, 1, 40_000))
                .mapToDouble(nanos -> nanos / 1e6 - 9)
                .toArray();

        assertThat(DoubleStream.of(z).sum() / z.length).isCloseTo(0, within(0.05));
        assertThat(DoubleStream.of(z).map(x -> x * x).sum() / z.length).isCloseTo(1, within(0.05));
        assertThat(IntStream.range(1, z.length)
                                .mapToDouble(i -> z[i] * z[i - 1])
                                .sum()
                        / z.length)
                .isCloseTo(correlation, within(0.05));
    }

    @Test
    void a_random_timeout_stays_random_at_its_cap() {
        String text = "random(1ns, 2ns, factor 2, cap 10ns)";
        Timeouts timeouts = Policies.timeout(text).forProcess(3, 1);

        assertThat(Policies.timeout(text)).hasToString(text);
        assertThat(LongStream.range(0, 50).map(i -> timeouts.nanos(0, 1))).containsOnly(2L, 4L);
        assertThat(LongStream.range(0, 50).map(i -> timeouts.nanos(0, 5000))).containsOnly(5L, 10L);
    }

    @Test
    void a_real_clock_counts_from_the_first_event() {
        ModelContext site = ModelContext.alone(0, Pid.of(0), 2);
        site.startsAtFirstEvent();
        site.at(700);
        site.at(705);

        assertThat(site.towards(1).now()).isEqualTo(5);
    }
}
