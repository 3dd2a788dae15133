package dev.earshot.runtime.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.monitor.Planted.Fault;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checking each step once gives the verdicts and the counts of checking each instance. */
@Tag("medium")
class DeferredWatchTest {
    private static final List<Object> INPUTS = List.of(0, 1, 0, 1);

    /** The instances before this one fill the graph of checked cuts. */
    private static final int HIDDEN_FROM = 100;

    private static <P extends RoundProcess<?, ?>> Simulation<P> lossy(
            Protocol<P> protocol, int n, double loss, long seed) {
        Faults faults = Faults.seeded(seed)
                .delay(Delay.uniform(Duration.ofMillis(1), Duration.ofMillis(9)))
                .loss(loss);
        RoundPolicy policy = RoundPolicy.timeout(Duration.ofMillis(12)).acknowledgingSynchrony();
        return new Simulation<>(protocol, n, policy, faults, seed);
    }

    /** The first finding of both watches, which agree on every instance up to there. */
    private static Optional<String> firstFinding(Fault fault, int instances) {
        Protocol<Planted> protocol = Planted.with(fault);
        Simulation<Planted> simulation = lossy(protocol, INPUTS.size(), 0.02, 5);
        CutWalker<Planted> walker = new CutWalker<>(protocol, new CheckedCuts());
        int passed = 0;
        for (int number = 1; number <= instances; number++) {
            if (number >= HIDDEN_FROM) {
                System.setProperty(Planted.HIDDEN, "");
            }
            BothWatches<Planted> instance = new BothWatches<>(simulation, protocol, walker, number, INPUTS);
            System.clearProperty(Planted.HIDDEN);

            Optional<String> finding = instance.commonFinding();
            if (finding.isPresent()) {
                assertThat(passed)
                        .as("instances that the walker had passed before")
                        .isPositive();
                return finding;
            }
            passed += instance.neededNoReference() ? 1 : 0;
        }
        return Optional.empty();
    }

    @ParameterizedTest
    @EnumSource(value = Fault.class, names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void a_rare_fault_is_found_in_the_same_instance_and_in_the_same_words(Fault fault) {
        assertThat(firstFinding(fault, 3000)).isPresent();
    }

    @Test
    void without_a_fault_nothing_is_found() {
        assertThat(firstFinding(Fault.NONE, 400)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, 0.15, 100000000", "4, 0.05, 100000000", "4, 0.1, 20000"})
    void under_loss_and_a_crash_all_counts_agree_however_little_is_remembered(int n, double loss, long bytes) {
        Protocol<ToyLastVoting<Integer>> protocol = Protocol.of(ToyLastVoting<Integer>::new);
        Simulation<ToyLastVoting<Integer>> simulation = lossy(protocol, n, loss, n);
        CutWalker<ToyLastVoting<Integer>> walker = new CutWalker<>(protocol, new CheckedCuts(bytes));
        Random random = new Random(n);
        simulation.at(3_000_000_000L, () -> simulation.crash(1));

        int passed = 0;
        for (int number = 1; number <= 200; number++) {
            List<Object> inputs =
                    random.ints(n, 0, 2).<Object>mapToObj(it -> it).toList();
            var instance = new BothWatches<>(simulation, protocol, walker, number, inputs);

            assertThat(instance.commonFinding()).isEmpty();
            passed += instance.neededNoReference() ? 1 : 0;
        }
        assertThat(passed).isGreaterThan(150);
    }
}
