package dev.earshot.runtime.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.Network;
import dev.earshot.runtime.faults.Plan;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulated processes with journals. */
class CrashRecoveryTest {
    private static final long MS = 1_000_000;
    private static final RoundPolicy POLICY = RoundPolicy.timeout(Duration.ofMillis(40));
    private static final Protocol<ToyLastVoting<Integer>> PAXOS = Protocol.of(ToyLastVoting<Integer>::new);

    private static Delay millis(long millis) {
        return Delay.of(Duration.ofMillis(millis));
    }

    private static Simulation<ToyLastVoting<Integer>> paxos(long seed, Incident... incidents) {
        Faults faults = Faults.seeded(seed).delay(millis(5)).journals(millis(2));
        Simulation<ToyLastVoting<Integer>> simulation = new Simulation<>(PAXOS, 3, POLICY, faults, seed);
        simulation.plan(List.of(incidents));
        return simulation;
    }

    private static <P extends RoundProcess<?, ?>> Episode<P> run(Simulation<P> simulation, Protocol<P> protocol) {
        Episode<P> episode = Episode.start(simulation, protocol, 1, protocol.someInputs(3));
        while (!episode.isOver() && simulation.advance(10_000 * MS)) {
            // until all have results
        }
        episode.finish();
        return episode;
    }

    private static List<Object> results(Episode<?> episode) {
        return IntStream.range(0, 3)
                .mapToObj(episode::result)
                .flatMap(Optional::stream)
                .map(Episode.Result::value)
                .toList();
    }

    @Test
    void no_message_and_no_result_leaves_before_its_sync_ends() {
        Simulation<ToyLastVoting<Integer>> simulation = paxos(0);
        List<Long> sent = new ArrayList<>();
        simulation.show((instance, round, from, to, at, due) -> sent.add(at));

        Episode<?> episode = run(simulation, PAXOS);

        // each of the four messages follows a sync, and so does the result
        assertThat(sent.stream().distinct().limit(4)).containsExactly(2 * MS, 9 * MS, 16 * MS, 23 * MS);
        assertThat(episode.result(1).orElseThrow().at()).isEqualTo(30 * MS);
    }

    @Test
    void changes_during_a_sync_share_the_next_one() {
        Simulation<ToyLastVoting<Integer>> simulation = paxos(0);
        for (int i = 1; i <= 10; i++) {
            long number = i;
            simulation.at(i * MS / 10, () -> Episode.start(simulation, PAXOS, number, List.of(1, 2, 3)));
        }

        while (simulation.advance(5 * MS)) {
            // the first start is synced until 2.1 ms, and the other nine until 4.1 ms
        }

        // p0 has nothing to send yet, and so has not synced
        assertThat(simulation.syncs()).isEqualTo(2 * 2);
        assertThat(simulation.messages()).isEqualTo(10 * 2);
    }

    @Test
    void a_fifo_link_keeps_its_order_whatever_syncs_take() {
        Delay spread = Delay.uniform(Duration.ZERO, Duration.ofMillis(9));
        Faults faults = Faults.seeded(1).network(Network.FAULTLESS.withFifo(true));
        Simulation<ToyLastVoting<Integer>> simulation =
                new Simulation<>(PAXOS, 3, POLICY, faults.delay(spread).journals(spread), 1);
        List<Long> arrivals = new ArrayList<>();
        simulation.show((instance, round, from, to, at, due) -> {
            if (from == 1 && to == 0) {
                arrivals.add(due);
            }
        });
        for (long i = 1; i <= 30; i++) {
            long number = i;
            simulation.at(3 * i * MS, () -> Episode.start(simulation, PAXOS, number, List.of(1, 2, 3)));
        }

        while (simulation.advance(100 * MS)) {
            // until the limit
        }

        assertThat(arrivals).hasSizeGreaterThan(30).isSorted();
    }

    @Test
    void a_crash_during_a_sync_loses_or_keeps_it() {
        // p0 syncs its vote from 7 ms to 9 ms
        List<Integer> durableRounds = LongStream.range(0, 8)
                .mapToObj(seed -> run(paxos(seed, new Incident.Crash(8 * MS, 0)), PAXOS))
                .map(episode -> episode.record().processes().get(0).rounds().size())
                .toList();

        assertThat(durableRounds).containsOnly(0, 2);
    }

    @Test
    void a_process_that_is_down_writes_nothing() {
        Simulation<ToyLastVoting<Integer>> simulation = paxos(0, new Incident.Crash(MS, 0));
        simulation.at(2 * MS, () -> Episode.start(simulation, PAXOS, 2, List.of(1, 2, 3)));

        run(simulation, PAXOS);

        // p0 had sent nothing, and so had not begun to sync its first state
        assertThat(simulation.recovery().journal(0).syncs()).isZero();
    }

    @Test
    void a_group_that_crashes_as_a_whole_decides_when_it_is_back() {
        for (long at = 0; at < 32 * MS; at += MS) {
            List<Incident> outage = new ArrayList<>();
            for (int p = 0; p < 3; p++) {
                outage.addAll(List.of(new Incident.Crash(at, p), new Incident.Restart((100 + p) * MS, p)));
            }

            Episode<?> episode = run(paxos(at, outage.toArray(Incident[]::new)), PAXOS);

            assertThat(results(episode)).as("crash at %d ns", at).hasSize(3);
            assertThat(episode.broken()).isEmpty();
        }
    }

    @Test
    void a_process_that_stays_down_is_absent() {
        for (long back : new long[] {-1, 20_000 * MS}) {
            Episode<?> episode = run(paxos(0, new Incident.Restart(back, 2), new Incident.Crash(3 * MS, 2)), PAXOS);

            assertThat(episode.isOver()).isTrue();
            assertThat(results(episode)).hasSize(2);
            assertThat(episode.record().processes().get(2).end()).contains(End.CRASHED);
        }
    }

    private static <P extends RoundProcess<?, ?>> List<Episode<P>> storm(Protocol<P> protocol, long seed) {
        Faults faults = Faults.seeded(seed)
                .loss(0.15)
                .delay(Delay.uniform(Duration.ofMillis(1), Duration.ofMillis(9)))
                .journals(Delay.exponential(Duration.ZERO, Duration.ofMillis(3)));
        Simulation<P> simulation = new Simulation<>(protocol, 3, POLICY, faults, seed);
        simulation.plan(Plan.crashes(Duration.ofMillis(40), Duration.ofMillis(10))
                .draw(3, 400 * MS, new SplittableRandom(seed)));
        List<Episode<P>> episodes = new ArrayList<>();
        for (long i = 1; i <= 4; i++) {
            long number = i;
            simulation.at(
                    15 * i * MS,
                    () -> episodes.add(Episode.start(simulation, protocol, number, protocol.someInputs(3))));
        }
        while (simulation.advance(10_000 * MS)) {
            // until all instances are over
        }
        episodes.forEach(Episode::finish);
        return episodes;
    }

    private static <P extends RoundProcess<?, ?>> void conform(Protocol<P> protocol, int seeds) {
        for (long seed = 0; seed < seeds; seed++) {
            for (Episode<P> episode : storm(protocol, seed)) {
                String run = protocol.name() + " with seed " + seed;
                Conformance.check(protocol, episode.record(), run);
                assertThat(episode.broken()).as(run).isEmpty();
                assertThat(results(episode))
                        .as(run)
                        .hasSize(3)
                        .containsOnly(results(episode).get(0));
                assertThat(episode.looked().cuts())
                        .as(run)
                        .isEqualTo(episode.record().rounds() + 1);
            }
        }
    }

    private static void conform(int seeds) {
        conform(PAXOS, seeds);
        conform(Protocol.of(ToyOneThirdRule::new), seeds);
        conform(Protocol.of(ToyUniformVoting<Integer>::new), seeds);
        conform(Protocol.of(ToyBenOr::new), seeds);
    }

    @Tag("medium")
    @Test
    void runs_with_many_recoveries_are_runs_of_lock_step_and_decide() {
        conform(6);
    }

    @Test
    @Tag("heavy")
    void so_are_those_of_many_seeds() {
        conform(600);
    }

    /** p0 has decided its value when the others, who voted for it, crash. Then p0 is cut off. */
    private static Episode<?> afterVoting(UnaryOperator<Recovered> damage) {
        Simulation<ToyLastVoting<Integer>> simulation = paxos(
                0,
                new Incident.Crash(17 * MS, 1),
                new Incident.Crash(17 * MS, 2),
                new Incident.Restart(30 * MS, 1),
                new Incident.Restart(30 * MS, 2));
        simulation.at(22 * MS, () -> simulation.faults().isolate(3, Pid.of(0)));
        simulation.recovery().damage(damage);
        return run(simulation, PAXOS);
    }

    @Test
    void a_journal_that_forgets_a_vote_breaks_agreement() {
        List<String> fields = PAXOS.fields().names();
        Episode<?> forgetful = afterVoting(kept -> {
            kept.live().values().forEach(instance -> {
                instance.states().get(0)[fields.indexOf("x")] = 2;
                instance.states().get(0)[fields.indexOf("ts")] = 0;
            });
            return kept;
        });
        Episode<?> sound = afterVoting(UnaryOperator.identity());

        assertThat(results(sound)).containsExactly(0, 0, 0);
        assertThat(sound.broken()).isEmpty();
        assertThat(results(forgetful)).containsExactly(0, 2, 2);
        assertThat(forgetful.broken()).isPresent();
        assertThat(Conformance.difference(PAXOS, forgetful.record())).isPresent();
    }

    @Test
    void values_of_another_class_are_stored_if_it_is_named() {
        Protocol<ToyLastVoting<String>> words = Protocol.of(ToyLastVoting<String>::new);
        List<String> inputs = List.of("a", "b", "c");
        Faults faults = Faults.seeded(0).delay(millis(5));
        Simulation<ToyLastVoting<String>> unnamed = new Simulation<>(words, 3, POLICY, faults.journals(millis(0)), 0);
        Simulation<ToyLastVoting<String>> named =
                new Simulation<>(words, 3, POLICY, faults.journals(millis(0), String.class), 0);
        named.plan(List.of(new Incident.Crash(MS, 1), new Incident.Restart(2 * MS, 1)));
        Episode.start(unnamed, words, 1, inputs);
        Episode<?> episode = Episode.start(named, words, 1, inputs);

        while (!episode.isOver() && named.advance(1000 * MS)) {
            // until all have results
        }

        assertThat(results(episode)).containsExactly("a", "a", "a");
        assertThatThrownBy(unnamed::settle)
                .isInstanceOf(RefusedException.class)
                .hasMessage("the journal is for values of java.lang.Integer, and a state of ToyLastVoting has others;"
                        + " name their class in Faults.journals");
    }
}
