package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.stall.FaultSchedule;
import dev.earshot.experiments.stall.FaultScheduleSpace;
import dev.earshot.experiments.stall.Outage;
import dev.earshot.experiments.stall.ScheduleOutcome;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No searched schedule stalls whole members, with their journals, heartbeats and suspicions. */
class WorstMembersTest {
    private static final TimeoutPolicy DEFAULT = Policies.timeout(Policies.defaultTimeout());

    /** One instance in a group whose members have met. */
    private static final class Trial {
        private final World world;
        private final FaultSchedule schedule;
        private PidSet waiting;
        private long origin;

        Trial(Algorithm algorithm, TimeoutPolicy timeouts, FaultSchedule schedule) {
            Scenario scenario = new Scenario(
                    algorithm,
                    schedule.n(),
                    1,
                    Integer.class,
                    RoundPolicy.of(timeouts),
                    Scenario.AMPLE,
                    NodeSettings.INTAKE,
                    48 << 10,
                    true,
                    true,
                    false,
                    false,
                    schedule.least(),
                    schedule.sync(),
                    0,
                    List.of());
            this.world = new World(new SeededRandom(0), dice -> scenario, new Coverage(), null);
            this.schedule = schedule;
            this.waiting = PidSet.all(schedule.n()).minus(schedule.crashed());
        }

        ScheduleOutcome fate() {
            world.network.fix(schedule::delay);
            world.hosts.forEach(world.operator::start);
            while (!world.hosts.stream().allMatch(host -> host.isLinkedSince(0))) {
                assertThat(world.agenda.step(ProgressOracle.LINKING)).isTrue();
            }
            origin = world.agenda.now();
            schedule.outages().forEach(it -> world.agenda.at(origin + it.from(), () -> begin(it)));
            world.hosts.forEach(host -> world.agenda.at(origin, () -> propose(host)));
            long stableAt = origin + schedule.stableAt();
            while (!waiting.isEmpty()) {
                if (!world.agenda.step(stableAt + 120 * SECOND)) {
                    return ScheduleOutcome.of(ScheduleOutcome.Kind.STALLED);
                }
            }
            return new ScheduleOutcome(ScheduleOutcome.Kind.DECIDED, Math.max(0, world.agenda.now() - stableAt));
        }

        private void begin(Outage outage) {
            long until = origin + outage.until();
            for (Pid p : outage.processes()) {
                Host host = world.hosts.get(p.index());
                switch (outage.kind()) {
                    case CUT -> outage.receivers().forEach(q -> world.network.cut(p.index(), q.index(), until));
                    case PAUSE -> host.pauseUntil(until);
                    case CRASH -> host.kill();
                    case RESTART -> {
                        host.kill();
                        world.agenda.at(until, () -> {
                            world.operator.start(host);
                            propose(host);
                        });
                    }
                }
            }
        }

        private void propose(Host host) {
            Object input = schedule.inputs().get(host.index);
            world.safety.proposed(0, 1, input);
            host.request(new Frame.Input(host.index, 0, 1, input), reply -> {
                world.safety.outcome(host.index, reply);
                waiting = reply.isResult() ? waiting.without(Pid.of(host.index)) : waiting;
            });
        }
    }

    private static WorstScheduleSearch.Found search(Algorithm algorithm, int n, TimeoutPolicy timeouts, int count) {
        Protocol<?> protocol = Catalog.find(algorithm.title).orElseThrow().load(n, Map.of());
        List<Object> inputs = protocol.someInputs(n);
        FaultScheduleSpace schedules = new FaultScheduleSpace(
                protocol, inputs, inputs, Duration.ofMillis(40), EnumSet.allOf(Outage.Kind.class), PidSet.empty());
        return new WorstScheduleSearch(schedules, it -> new Trial(algorithm, timeouts, it).fate(), () -> false)
                .run(Long.getLong("seeds.first", 0), count, tried -> {});
    }

    private static void check(Algorithm algorithm, int n, int count) {
        WorstScheduleSearch.Found found = search(algorithm, n, DEFAULT, count);

        assertThat(found.fate().kind()).as("under %s", found.worst().texts(0)).isEqualTo(ScheduleOutcome.Kind.DECIDED);
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(names = {"ONE_THIRD_RULE", "CHANDRA_TOUEG"})
    void a_few_schedules_stall_no_group(Algorithm algorithm) {
        check(algorithm, 4, 40);
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource
    void nor_do_many(Algorithm algorithm) {
        check(algorithm, 5, 1_000);
    }

    @Tag("heavy")
    @Test
    void the_former_rules_stall_members_too() {
        assertThat(search(Algorithm.ONE_THIRD_RULE, 5, RuleSet.RELEASE_0_5.over(DEFAULT), 2_000)
                        .fate()
                        .kind())
                .isEqualTo(ScheduleOutcome.Kind.STALLED);
    }
}
