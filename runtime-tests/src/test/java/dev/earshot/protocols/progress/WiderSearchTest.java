package dev.earshot.protocols.progress;

import static dev.earshot.protocols.progress.Schedules.setting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.stall.FaultSchedule;
import dev.earshot.experiments.stall.Quirk;
import dev.earshot.experiments.stall.ScheduleOutcome;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.experiments.stall.WorstScheduleSearch.Found;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.specs.Pid;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The search with quirks and under load finds what goes wrong without the rules for them. */
@NullMarked
class WiderSearchTest {
    @Tag("heavy")
    @ParameterizedTest
    @EnumSource
    void each_kind_of_quirk_stalls_a_group_without_the_pace_of_a_majority(Quirk.Kind kind) {
        Found found = Schedules.searchWith(
                Set.of(kind),
                setting("LastVoting", 5, "rules: 0.8 - majority-pace - memory - flow-control"),
                400,
                0,
                100);

        assertThat(found.fate().kind()).isEqualTo(ScheduleOutcome.Kind.STALLED);
        assertThat(found.worst().quirks()).isNotEmpty().allMatch(it -> it.kind() == kind);
        assertThat(found.worst().outages()).isEmpty();
    }

    @Tag("heavy")
    @Test
    void an_outage_under_load_stalls_a_group_without_flow_control() {
        Found found = Schedules.searchLoaded(setting("LastVoting", 5, "rules: 0.8 - memory - flow-control"), 0, 20);

        assertThat(found.fate().kind()).isEqualTo(ScheduleOutcome.Kind.STALLED);
        assertThat(found.worst().stableAt()).isPositive();
    }

    @Test
    void the_processes_with_quirks_and_the_crashed_ones_are_a_minority() {
        List<FaultSchedule> seen = new ArrayList<>();
        new WorstScheduleSearch(
                        Schedules.all(setting("LastVoting", 5), 40).widened(EnumSet.allOf(Quirk.Kind.class), false),
                        it -> {
                            seen.add(it);
                            return new ScheduleOutcome(
                                    ScheduleOutcome.Kind.DECIDED, it.quirks().size());
                        },
                        () -> false)
                .run(0, 100, tried -> {});

        assertThat(seen.stream().flatMap(it -> it.quirks().stream()).map(Quirk::kind))
                .contains(Quirk.Kind.values());
        assertThat(seen.stream().map(it -> it.steady().size())).contains(3).allMatch(steady -> steady >= 3);
    }

    @Test
    void a_process_restarts_again_and_again_or_between_two_times() {
        assertThat(times("crash: restarts(p1, up 800ms, down 200ms)", "limit: 2s"))
                .containsExactly(800L, 1_000L, 1_800L, 2_000L);
        assertThat(times("crash: restarts(p1, up 1s, down 1s)@5s..7s")).containsExactly(6_000L, 7_000L);
    }

    private static List<Long> times(String... lines) {
        return setting("LastVoting", 3, lines).parameters().draw(0).incidents().stream()
                .map(Incident::at)
                .map(nanos -> nanos / 1_000_000)
                .toList();
    }

    @Test
    void a_process_can_have_a_timeout_of_its_own() {
        Setting setting = setting("LastVoting", 3, "timeout: backoff(100ms, 2, 2s) + p2 10ms");

        assertThat(firstTimeout(setting, 1)).isEqualTo(100_000_000);
        assertThat(firstTimeout(setting, 2)).isEqualTo(10_000_000);
    }

    private static long firstTimeout(Setting setting, int process) {
        return setting.parameters()
                .policy()
                .timeouts()
                .forProcess(ModelContext.alone(0, Pid.of(process), 3), 4)
                .nanos(0, 0);
    }

    @Test
    void a_synchronous_algorithm_gets_no_quirks() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedules.all(setting("FloodMin", 3), 40).widened(Set.of(Quirk.Kind.CLOCK), false))
                .withMessage("FloodMin is synchronous, so unequal clocks and timeouts, restarts and queues break its"
                        + " assumption; leave --vary out");
    }
}
