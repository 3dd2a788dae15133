package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The catalogue under the default rule for catching up, and under synchronisers. */
@Tag("medium")
class SwiftRoundsTest {
    private static final int N = 5;
    private static final RoundPolicy PATIENT =
            RoundPolicy.timeout(Duration.ofSeconds(1)).acknowledgingSynchrony();

    private static Protocol<?> protocol(String name) {
        return Catalog.find(name).orElseThrow().load(N, Map.of());
    }

    private static <P extends RoundProcess<?, ?>> Episode<P> run(
            Protocol<P> protocol, RoundPolicy policy, double loss, int seed, int seconds) {
        Random random = new Random(seed);
        List<Object> domain = protocol.inputs().domain(N, N);
        List<Object> inputs = Stream.generate(() ->
                        random.ints(N, 0, domain.size()).mapToObj(domain::get).toList())
                .limit(1000)
                .filter(it ->
                        protocol.brokenGiven(Lockstep.start(protocol, it).now()).isEmpty())
                .findFirst()
                .orElseThrow();
        Faults faults = Faults.seeded(seed)
                .delay(Delay.uniform(Duration.ofMillis(1), Duration.ofMillis(9)))
                .loss(loss);
        Simulation<P> simulation = new Simulation<>(protocol, N, policy, faults, seed);
        Episode<P> episode = Episode.start(simulation, protocol, 1, inputs);
        boolean goesOn = true;
        while (goesOn && !episode.isOver()) {
            goesOn = simulation.advance(seconds * 1_000_000_000L);
        }
        return episode;
    }

    private static List<String> timingOut(RoundPolicy policy) {
        return Catalog.names().stream()
                .filter(name -> {
                    Protocol<?> protocol = protocol(name);
                    return IntStream.range(0, 60)
                            .anyMatch(seed ->
                                    run(protocol, policy, 0, seed, 2).record().closings(Cause.TIMEOUT) > 0);
                })
                .toList();
    }

    @Test
    void without_faults_only_the_algorithms_that_the_manual_names_wait_for_a_timeout() throws Exception {
        String manual = Files.readAllLines(Path.of("../docs/reference/rounds.md")).stream()
                .filter(line -> line.contains("need a timeout without any fault"))
                .findFirst()
                .orElseThrow();

        List<String> waiting = timingOut(PATIENT);

        assertThat(waiting)
                .containsExactlyInAnyOrderElementsOf(Stream.of(manual.split("\\W+"))
                        .filter(Catalog.names()::contains)
                        .toList());
        // only a timed round closes early when all have said that they send nothing
        assertThat(timingOut(PATIENT.withCatchUp(CatchUp.never())))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(waiting.stream(), Stream.of("ThreePhaseCommit"))
                        .toList());
        assertThat(timingOut(PATIENT.withCatchUp(CatchUp.onFirst()))).contains("Paxos", "NewAlgorithm");
    }

    @Test
    void the_shipped_synchronisers_decide_under_loss() {
        for (Synchroniser each : List.of(Synchroniser.broadcast(), Synchroniser.relayed())) {
            for (String name : List.of("LastVoting", "OneThirdRule", "Paxos", "UniformVoting")) {
                for (int seed = 0; seed < 30; seed++) {
                    Episode<?> episode =
                            run(protocol(name), PATIENT.withSynchroniser(process -> each), 0.2, seed, 3_000);
                    assertThat(IntStream.range(0, N).mapToObj(episode::result))
                            .as("%s, seed %d", name, seed)
                            .allMatch(Optional::isPresent);
                }
            }
        }
    }

    private static String failureOf(Synchroniser faulty) {
        return run(protocol("LastVoting"), PATIENT.withSynchroniser(process -> faulty), 0, 0, 2)
                .failure()
                .orElseThrow()
                .getMessage();
    }

    @Test
    void a_synchroniser_that_spins_or_throws_an_error_fails_its_process() {
        Synchroniser polling = progress -> () -> {
            progress.wakeAfter(1);
            return false;
        };
        Synchroniser echoing = progress -> () -> {
            progress.signalAll(0);
            return false;
        };
        Synchroniser throwing = progress -> {
            throw new Error("unfinished");
        };

        assertThat(failureOf(polling)).contains("spins in round 1 of p", "100000 alarms and signals");
        assertThat(failureOf(echoing)).contains("spins in round 1 of p", "100000 alarms and signals");
        assertThat(failureOf(progress -> () -> true)).contains("spins", "closed without any wait");
        assertThat(failureOf(throwing)).endsWith("threw Error: unfinished in round 1 of p0");
    }

    @Test
    void steady_polling_is_no_spinning() {
        Synchroniser polling = progress -> () -> {
            progress.wakeAfter(15_000);
            return false;
        };

        assertThat(run(protocol("LastVoting"), PATIENT.withSynchroniser(process -> polling), 0, 0, 2)
                        .failure())
                .isEmpty();
    }

    /** Closes rounds, sets alarms and signals at random. */
    private static Synchroniser erratic(Context process) {
        RandomGenerator random = process.random();
        return progress -> () -> {
            progress.wakeAfter(random.nextLong(1, 20_000_000));
            if (random.nextInt(12) == 0) {
                progress.signalAll(random.nextLong());
            }
            return random.nextInt(4) == 0;
        };
    }

    @Test
    void no_synchroniser_breaks_closure_or_what_is_enforced() {
        for (String name : List.of("LastVoting", "OneThirdRule", "UniformVoting", "BenOr")) {
            for (int seed = 0; seed < 30; seed++) {
                Episode<?> episode =
                        run(protocol(name), PATIENT.withSynchroniser(SwiftRoundsTest::erratic), 0.1, seed, 2);
                episode.finish();

                assertThat(episode.failure()).isEmpty();
                assertThat(episode.broken()).isEmpty();
                assertThat(episode.brokenAssumption()).isEmpty();
                assertThat(episode.record().rounds()).isPositive();
                Conformance.check(protocol(name), episode.record(), name + ", seed " + seed);
            }
        }
    }
}
