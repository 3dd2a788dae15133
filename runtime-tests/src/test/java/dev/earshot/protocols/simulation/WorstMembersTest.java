package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.stall.FaultSchedule;
import dev.earshot.experiments.stall.FaultScheduleSpace;
import dev.earshot.experiments.stall.Outage;
import dev.earshot.experiments.stall.Quirk;
import dev.earshot.experiments.stall.ScheduleOutcome;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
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

        Trial(Algorithm algorithm, RuleSet rules, FaultSchedule schedule) {
            Scenario scenario = new Scenario(
                    algorithm,
                    schedule.n(),
                    1,
                    Integer.class,
                    rules.over(RoundPolicy.of(timeoutsOf(schedule))),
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
            this.waiting = schedule.steady();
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
            schedule.quirks().stream()
                    .filter(it -> it.kind() == Quirk.Kind.RESTARTS)
                    .forEach(it -> restartAgainAndAgain(it, origin));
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

        private void restartAgainAndAgain(Quirk quirk, long upSince) {
            Host host = world.hosts.get(quirk.process().index());
            long back = upSince + quirk.amount() + quirk.down();
            world.agenda.at(upSince + quirk.amount(), host::kill);
            world.agenda.at(back, () -> {
                world.operator.start(host);
                propose(host);
                restartAgainAndAgain(quirk, back);
            });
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

    /** Hosts have exact clocks, so a process with another clock gets timeouts that are as much shorter or longer. */
    private static TimeoutPolicy timeoutsOf(FaultSchedule schedule) {
        return new TimeoutPolicy() {
            @Override
            public Timeouts forProcess(int n, int roundsPerPhase) {
                return DEFAULT.forProcess(n, roundsPerPhase);
            }

            @Override
            public Timeouts forProcess(Context process, int roundsPerPhase) {
                return schedule.quirks().stream()
                        .filter(it -> it.process().equals(process.process()))
                        .map(WorstMembersTest::timeoutsOf)
                        .findFirst()
                        .orElse(DEFAULT)
                        .forProcess(process, roundsPerPhase);
            }
        };
    }

    private static TimeoutPolicy timeoutsOf(Quirk quirk) {
        return switch (quirk.kind()) {
            case CLOCK ->
                TimeoutPolicy.elastic(
                        Duration.ofSeconds(10).dividedBy(quirk.amount()),
                        2,
                        Duration.ofSeconds(200).dividedBy(quirk.amount()));
            case TIMEOUT -> TimeoutPolicy.fixed(Duration.ofNanos(quirk.amount()));
            case RESTARTS -> DEFAULT;
        };
    }

    private static WorstScheduleSearch.Found search(Algorithm algorithm, int n, RuleSet rules, int count) {
        return search(algorithm, schedules(algorithm, n, 40), rules, count);
    }

    private static WorstScheduleSearch.Found searchWithQuirks(RuleSet rules, int count) {
        FaultScheduleSpace schedules =
                schedules(Algorithm.LAST_VOTING, 5, 400).widened(EnumSet.allOf(Quirk.Kind.class), false);
        return search(Algorithm.LAST_VOTING, schedules, rules, count);
    }

    private static FaultScheduleSpace schedules(Algorithm algorithm, int n, int boundMillis) {
        Protocol<?> protocol = Catalog.find(algorithm.title).orElseThrow().load(n, Map.of());
        List<Object> inputs = protocol.someInputs(n);
        return new FaultScheduleSpace(
                protocol,
                inputs,
                inputs,
                Duration.ofMillis(boundMillis),
                EnumSet.allOf(Outage.Kind.class),
                PidSet.empty());
    }

    private static WorstScheduleSearch.Found search(
            Algorithm algorithm, FaultScheduleSpace schedules, RuleSet rules, int count) {
        return new WorstScheduleSearch(schedules, it -> new Trial(algorithm, rules, it).fate(), () -> false)
                .run(Long.getLong("seeds.first", 0), count, tried -> {});
    }

    private static void check(Algorithm algorithm, int n, int count) {
        WorstScheduleSearch.Found found = search(algorithm, n, RuleSet.DEFAULT, count);

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(ScheduleOutcome.Kind.DECIDED);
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
    void a_minority_with_quirks_stalls_members_without_the_pace_of_a_majority() {
        assertThat(searchWithQuirks(RuleSet.parse("0.8 - majority-pace"), 200)
                        .fate()
                        .kind())
                .isEqualTo(ScheduleOutcome.Kind.STALLED);
    }

    @Tag("heavy")
    @Test
    void but_not_under_the_default_rules() {
        WorstScheduleSearch.Found found = searchWithQuirks(RuleSet.DEFAULT, 200);

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(ScheduleOutcome.Kind.DECIDED);
    }

    @Tag("heavy")
    @Test
    void members_stall_without_the_fallback() {
        assertThat(search(Algorithm.ONE_THIRD_RULE, 5, RuleSet.parse("0.8 - fallback"), 2_000)
                        .fate()
                        .kind())
                .isEqualTo(ScheduleOutcome.Kind.STALLED);
    }
}
