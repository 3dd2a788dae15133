package dev.earshot.protocols.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sampler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No claim of the catalogue is refuted where processes lag and are told, as long as the assumptions hold. */
@NullMarked
@Tag("medium")
class ToldCatalogueTest {
    private static final int N = 5;
    private static final int SEEDS = 40;
    private static final long MILLISECOND = 1_000_000;
    private static final RoundPolicy POLICY =
            RoundPolicy.timeout(Duration.ofMillis(20)).acknowledgingSynchrony();

    static Stream<Entry> telling() {
        return Catalog.entries().stream()
                .filter(entry -> entry.load(N, Map.of()).telling().isOn());
    }

    /** One or two processes are cut off for a while, and in every other run one more crashes. */
    private static <P extends RoundProcess<?, ?>> Episode<P> run(Protocol<P> protocol, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Faults faults =
                Faults.seeded(seed).delay(Delay.of(Duration.ofMillis(5))).loss(0.1 * random.nextInt(3));
        Simulation<P> simulation = new Simulation<>(protocol, N, POLICY, faults, seed);
        Pid[] late = random.ints(1 + random.nextInt(2), 0, N).mapToObj(Pid::of).toArray(Pid[]::new);
        simulation.at(random.nextInt(20) * MILLISECOND, () -> faults.isolate(N, late));
        simulation.at(random.nextInt(20, 3000) * MILLISECOND, faults::join);
        if (random.nextBoolean()) {
            simulation.plan(List.of(new Incident.Crash(random.nextInt(40) * MILLISECOND, random.nextInt(N))));
        }
        List<Object> values = protocol.inputs().domain(3, N);
        List<Object> drawn =
                random.ints(N, 0, values.size()).mapToObj(values::get).toList();
        List<?> inputs = protocol.givenBrokenBy(drawn).isEmpty() ? drawn : protocol.someInputs(N);

        Episode<P> episode = Episode.start(simulation, protocol, 1, inputs);
        while (!episode.isOver() && simulation.advance(10_000 * MILLISECOND)) {
            assertThat(episode.failure()).isEmpty();
        }
        episode.finish();
        return episode;
    }

    @ParameterizedTest
    @MethodSource("telling")
    void under_loss_partitions_and_crashes(Entry entry) {
        Protocol<?> protocol = entry.load(N, Map.of());
        long told = 0;

        for (int seed = 0; seed < SEEDS; seed++) {
            Episode<?> episode = run(protocol, seed);

            assertThat(episode.broken().filter(it -> it.brokenAssumption().isEmpty()))
                    .as("seed %d", seed)
                    .map(BrokenRun::report)
                    .isEmpty();
            told += IntStream.range(0, N)
                    .filter(p -> episode.result(p)
                            .filter(result -> result.learnedFrom() >= 0)
                            .isPresent())
                    .count();
        }

        // in a synchronous algorithm, a process that is cut off decides by itself
        if (entry.assumptions().isEmpty()) {
            assertThat(told).isPositive();
        }
    }

    @ParameterizedTest
    @MethodSource("telling")
    void in_a_sample(Entry entry) {
        assertThat(Sampler.of(entry.load(N, Map.of()), N).runs(SEEDS).sample().failure())
                .map(Trace::table)
                .isEmpty();
    }
}
