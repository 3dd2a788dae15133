package dev.earshot.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dseed=N} replays one seed and prints its trace. */
class SimulationTest {
    /** Too rare for a few thousand seeds. */
    private static final Set<Event> RARE = EnumSet.of(Event.SESSION_EVICTED, Event.SNAPSHOT_IN_PIECES);

    @Test
    void seeded_runs_pass_all_checks() {
        Long seed = Long.getLong("seed");
        if (seed == null) {
            assertThat(pass(0, 400).runsWith.get(Event.COMMAND_ANSWERED)).isEqualTo(400);
        } else {
            new Simulation(seed, null, System.out::println).run();
        }
    }

    @Test
    void several_candidates_on_slow_disks_leave_the_slots_to_one() {
        assertThat(new SlowRun(Schedule.of(119_808), null).run()).isLessThan(1);
    }

    @Test
    void members_that_pause_in_turn_on_long_links_do_not_add_the_pause_to_a_lock() {
        assertThat(new SlowRun(Schedule.of(182_272), null).run()).isLessThan(1);
    }

    @Test
    void an_acknowledgement_that_overtakes_its_proposal_does_not_delay_a_failover() {
        assertThat(pass(743_064, 1).runsWith.get(Event.FAILOVER_TIMED)).isOne();
        assertThat(pass(967_704, 1).runsWith.get(Event.FAILOVER_TIMED)).isOne();
    }

    @Test
    @Tag("slow")
    void more_runs_pass_and_reach_each_event_often() {
        Map<Event, Long> runsWith = pass(400, 3000).runsWith;

        runsWith.keySet().removeAll(RARE);
        assertThat(runsWith)
                .allSatisfy((event, runs) ->
                        assertThat(runs).as("runs with %s", event).isGreaterThanOrEqualTo(5));
    }

    @Test
    @Tag("slow")
    void runs_with_a_flood_or_a_large_state_reach_the_rare_events() {
        assertThat(reaches(Event.SESSION_EVICTED, scenario -> scenario.has(Fault.SESSION_FLOOD)))
                .isTrue();
        assertThat(reaches(Event.SNAPSHOT_IN_PIECES, scenario -> scenario.ballast() > 0))
                .isTrue();
    }

    @Test
    @Tag("heavy")
    void many_runs_pass() {
        assertThat(pass(3400, 12_000).runsWith.get(Event.COMMAND_ANSWERED)).isEqualTo(12_000);
    }

    @Tag("medium")
    @Test
    void a_seed_gives_the_same_run_with_a_trace_and_without() {
        for (long seed = 0; seed < 3 * Scenario.FULL; seed += Scenario.FULL) {
            List<String> first = new ArrayList<>();
            List<String> second = new ArrayList<>();
            Simulation traced = new Simulation(seed, null, first::add);
            Simulation plain = new Simulation(seed);

            traced.run();
            plain.run();
            new Simulation(seed, null, second::add).run();

            assertThat(first).hasSizeGreaterThan(10).isEqualTo(second);
            assertThat(plain.history()).isNotEmpty().isEqualTo(traced.history());
        }
    }

    private static boolean reaches(Event event, Predicate<Scenario> promising) {
        return LongStream.range(0, 1_000_000)
                .filter(seed -> promising.test(Scenario.of(seed, new SplittableRandom(seed))))
                .mapToObj(Simulation::new)
                .anyMatch(simulation -> {
                    simulation.run();
                    return simulation.count(event) > 0;
                });
    }

    private static Seeds pass(long first, long count) {
        Seeds seeds = Seeds.run(first, count, line -> {});
        if (!seeds.violations.isEmpty()) {
            Violation violation = seeds.violations.get(0);
            throw new AssertionError(
                    violation.getMessage() + "\n-Dseed=" + violation.seed() + " prints the trace", violation);
        }
        return seeds;
    }
}
