package dev.earshot.runtime.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.faults.Clocks;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Loss;
import dev.earshot.runtime.faults.Network;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What heartbeats change in a simulation, and what they leave alone. */
@NullMarked
class SimulatedHeartbeatsTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long YEAR = Duration.ofDays(365).toNanos();
    private static final Protocol<ToyLastVoting<Integer>> LAST_VOTING = Protocol.of(ToyLastVoting<Integer>::new);
    private static final RoundPolicy TIMED = RoundPolicy.timeout(Duration.ofMillis(100));

    private final AtomicLong draws = new AtomicLong();

    /** A message takes a millisecond, and is counted in {@link #draws}. */
    private Faults counting() {
        return Faults.seeded(1).delay(random -> {
            draws.incrementAndGet();
            return SECOND / 1000;
        });
    }

    private static Simulation<ToyLastVoting<Integer>> three(RoundPolicy policy, Faults faults) {
        return new Simulation<>(LAST_VOTING, 3, policy, faults, 0);
    }

    /** Returns the number of events after which p0 suspected somebody. */
    private static int runUntil(Simulation<?> simulation, long end) {
        int suspicious = 0;
        simulation.at(end, () -> {});
        while (simulation.advance(end)) {
            suspicious += simulation.suspected(0).isEmpty() ? 0 : 1;
        }
        return suspicious;
    }

    private static Episode<ToyLastVoting<Integer>> start(Simulation<ToyLastVoting<Integer>> simulation, int number) {
        return Episode.start(simulation, LAST_VOTING, number, List.of(1, 2, 3));
    }

    @ParameterizedTest
    @CsvSource({"0, 1000, false", "0, 35, true", "0.7, 1000, true", "0.7, 30000, false"})
    void a_live_process_is_suspected_if_its_heartbeats_are_too_rare(double loss, int patience, boolean errs) {
        Faults faults = Faults.seeded(1)
                .delay(Delay.exponential(Duration.ofMillis(40), Duration.ofMillis(20)))
                .loss(loss);
        Simulation<?> simulation = three(TIMED, faults);
        simulation.suspectAfter(Duration.ofMillis(patience));

        assertThat(runUntil(simulation, 60 * SECOND) > 0).isEqualTo(errs);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "0.1, true"})
    void a_process_beats_by_its_own_clock(double rate, boolean isSuspected) {
        Simulation<?> simulation =
                three(TIMED, counting().clocks(Clocks.exact(3).withRate(2, rate)));

        assertThat(runUntil(simulation, 5 * SECOND) > 0).isEqualTo(isSuspected);
    }

    @Test
    void a_message_ends_a_suspicion_only_when_it_arrives() {
        Simulation<ToyLastVoting<Integer>> simulation = three(TIMED, counting().isolate(3, Pid.of(2)));
        runUntil(simulation, 2 * SECOND);
        simulation.faults().join().delay(Delay.of(Duration.ofMillis(40)));
        runUntil(simulation, 2 * SECOND + SECOND / 100);
        start(simulation, 1);

        runUntil(simulation, simulation.now() + 39 * SECOND / 1000);
        assertThat(simulation.suspected(0)).isEqualTo(PidSet.of(Pid.of(2)));

        runUntil(simulation, simulation.now() + SECOND / 1000);
        assertThat(simulation.suspected(0)).isEqualTo(PidSet.empty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void heartbeats_change_the_fate_of_no_message_and_are_not_counted(boolean isAligned) {
        List<List<Long>> runs = new ArrayList<>();
        for (boolean beats : List.of(false, true)) {
            Faults faults = Faults.seeded(7)
                    .aligned(isAligned)
                    .network(Network.FAULTLESS.withLoss(Loss.bursts(0.1, 2)))
                    .delay(Delay.correlated(Duration.ofMillis(9), Duration.ofMillis(3), 0.5));
            Simulation<ToyLastVoting<Integer>> simulation = three(TIMED, faults);
            simulation.neverSuspect();
            if (beats) {
                simulation.suspectAfter(Duration.ofMinutes(1));
            }
            List<Long> times = new ArrayList<>();
            simulation.show((instance, round, from, to, at, due) -> times.add(due));
            for (int number = 1; number <= 20; number++) {
                start(simulation, number);
                runUntil(simulation, number * SECOND);
            }
            times.add(simulation.messages());
            runs.add(times);
        }

        assertThat(runs.get(1)).hasSizeGreaterThan(100).isEqualTo(runs.get(0));
    }

    @Test
    void plain_rounds_send_none() {
        runUntil(three(Policies.withRules(TIMED, "plain"), counting()), 5 * SECOND);

        assertThat(draws).hasValue(0);
    }

    @Test
    void an_idle_link_carries_four_a_second() {
        runUntil(three(TIMED, counting()), 5 * SECOND);

        assertThat(draws).hasValue(5 * 4 * 6);
    }

    @Test
    void they_do_not_keep_a_finished_simulation_going() {
        Simulation<ToyLastVoting<Integer>> simulation = three(TIMED, counting());
        Episode<?> episode = start(simulation, 1);
        while (simulation.advance(YEAR)) {
            assertThat(simulation.now()).isLessThan(SECOND / 4);
        }

        assertThat(episode.isOver()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void an_instance_without_timers_waits_for_suspicions_but_not_for_ever(int crashes, boolean decides) {
        Simulation<ToyLastVoting<Integer>> simulation =
                three(Policies.withRules(RoundPolicy.of(TimeoutPolicy.never()), "default - fallback"), counting());
        for (int p = 0; p < crashes; p++) {
            simulation.crash(p);
        }
        Episode<?> episode = start(simulation, 1);
        while (simulation.advance(YEAR)) {
            assertThat(draws).hasValueLessThan(10_000);
        }

        assertThat(episode.result(2).isPresent()).isEqualTo(decides);
    }

    @Test
    void the_middle_of_a_long_idle_time_is_skipped_and_changes_no_suspicion() {
        Simulation<?> simulation = three(TIMED, counting());

        assertThat(runUntil(simulation, YEAR)).isZero();

        simulation.crash(2);
        runUntil(simulation, 2 * YEAR);

        assertThat(simulation.suspected(0)).isEqualTo(PidSet.of(Pid.of(2)));
        assertThat(draws).hasValueLessThan(2_000);
    }
}
