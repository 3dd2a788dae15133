package dev.earshot.protocols.progress;

import static dev.earshot.protocols.progress.Schedules.search;
import static dev.earshot.protocols.progress.Schedules.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.experiments.stall.FaultSchedule;
import dev.earshot.experiments.stall.Outage;
import dev.earshot.experiments.stall.ScheduleOutcome.Kind;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.experiments.stall.WorstScheduleSearch.Found;
import dev.earshot.protocols.Catalog;
import dev.earshot.specs.Spec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No searched schedule stalls an algorithm of the catalogue. {@code -Dseeds.first} chooses other schedules. */
class WorstScheduleTest {
    private static final long SEED = Long.getLong("seeds.first", 0);
    private static final int PARTS = 4;

    /** Those that docs/reference/rounds.md names. */
    private static final Set<String> MAY_BLOCK = Set.of("PbftView", "LeaderLease", "CentralLock", "DynamicMembership");

    static List<String> names() {
        return Catalog.names();
    }

    private static void check(String name, int n, int boundMillis, int count, String... lines) {
        Setting setting = setting(name, n, lines);

        Found found = search(setting, boundMillis, SEED, count);

        assertThat(found.fate().kind())
                .as("%s, n = %d, under %s", name, n, found.worst().texts())
                .isIn(MAY_BLOCK.contains(name) ? Set.of(Kind.DECIDED, Kind.BLOCKED) : Set.of(Kind.DECIDED));
        assertThat(found.tried()).isEqualTo(count);
    }

    private static void checkPart(int part) {
        IntStream.range(0, names().size())
                .filter(i -> i % PARTS == part)
                .forEach(i -> check(names().get(i), 4, 40, 10_000, "limit: 120s"));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("names")
    void a_few_schedules_stall_no_algorithm(String name) {
        check(name, 4, 40, 80);
    }

    @Tag("heavy")
    @Test
    void ten_thousand_schedules_stall_none_of_the_first_quarter() {
        checkPart(0);
    }

    @Tag("heavy")
    @Test
    void ten_thousand_schedules_stall_none_of_the_second_quarter() {
        checkPart(1);
    }

    @Tag("heavy")
    @Test
    void ten_thousand_schedules_stall_none_of_the_third_quarter() {
        checkPart(2);
    }

    @Tag("heavy")
    @Test
    void ten_thousand_schedules_stall_none_of_the_last_quarter() {
        checkPart(3);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("names")
    void nor_do_delays_of_nearly_half_the_largest_timeout_among_five(String name) {
        boolean synchronous = setting(name, 5).protocol().spec().synchrony() == Spec.Synchrony.SYNCHRONOUS;

        check(name, 5, synchronous ? 48 : 960, 600, "limit: 600s");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"PbftViewChange", "ByzantineSynchroniser"})
    void nor_does_a_liar_with_a_fast_clock(String name) {
        check(name, 4, 40, 60, "adversary: liars(p0)", "clocks: p0 100", "limit: 120s");
    }

    /** p3 decides and crashes, p1 waits in the first round, and a restart makes p2 forget what is not in its journal. */
    @Test
    void half_of_a_group_does_not_count_on_one_that_has_decided_to_leave_a_process_behind() {
        Setting setting = setting(
                "OneStepLastVoting",
                4,
                "delay: 1ms + p1 -> p3 40ms + p3 -> p0 40ms",
                "partition: cut(p1 -> p2)@81ms..199300ms + cut(p2 p3 -> p1)@0ms..1ms",
                "crash: p3@13ms + p2@151394ms..151395ms",
                "journal: 0ms",
                "limit: 330s");

        assertThat(Schedules.run(setting, List.of(0, 1, 0, 0)).isDecided()).isTrue();
    }

    @Tag("heavy")
    @Test
    void last_voting_recovers_within_fourteen_seconds() {
        Found found = search(setting("LastVoting", 5), 40, SEED, 10_000);

        assertThat(found.fate().kind()).isEqualTo(Kind.DECIDED);
        assertThat(Duration.ofNanos(found.fate().nanos())).isLessThan(Duration.ofSeconds(14));
    }

    @Tag("medium")
    @Test
    void rounds_without_the_fallback_stall_and_the_shrunk_schedule_repeats_that_without_an_outage() {
        Setting quick = setting("OneThirdRule", 5, "rules: plain + telling + quiet", "limit: 20s");

        Found found = search(quick, 40, 0, 2_000);
        FaultSchedule worst = found.worst();
        SingleInstance<?> again = Schedules.run(Schedules.trial(quick).setting(worst), worst.inputs());

        assertThat(found.fate().kind()).isEqualTo(Kind.STALLED);
        assertThat(again.isDecided()).isFalse();
        assertThat(worst.outages()).isEmpty();
        assertThat(worst.delays()).filteredOn(it -> it != worst.least()).hasSizeBetween(1, 8);
        assertThat(Schedules.trial(setting("OneThirdRule", 5)).apply(worst).kind())
                .isEqualTo(Kind.DECIDED);
    }

    @Test
    void catching_up_with_the_first_breaks_the_assumption_of_a_synchronous_algorithm() {
        assertThat(search(setting("FloodMin", 3, "catch-up: first"), 40, 0, 200)
                        .fate()
                        .kind())
                .isEqualTo(Kind.BROKE_ASSUMPTION);
    }

    @Tag("medium")
    @Test
    void an_algorithm_that_blocks_is_not_blamed_on_the_runtime() {
        Found found = search(setting("PbftView", 4), 40, 0, 30);

        assertThat(found.fate().kind()).isEqualTo(Kind.BLOCKED);
        assertThat(found.blocked()).isBetween(1, 29);
    }

    @Tag("medium")
    @Test
    void the_schedules_have_every_outage_and_keep_to_the_bound_and_the_tolerated_crashes() {
        Setting setting = setting("LastVoting", 5);
        List<FaultSchedule> seen = new ArrayList<>();
        new WorstScheduleSearch(
                        Schedules.all(setting, 40),
                        Schedules.trial(setting).compose(it -> {
                            seen.add(it);
                            return it;
                        }),
                        () -> false)
                .run(0, 200, tried -> {});

        assertThat(seen.stream().flatMap(it -> it.outages().stream()).map(Outage::kind))
                .contains(Outage.Kind.values());
        assertThat(seen.stream().map(it -> it.crashed().size())).containsOnly(0, 1, 2);
        assertThat(seen)
                .anyMatch(it -> it.sync() > 0)
                .anyMatch(it -> it.stableAt() > Duration.ofMinutes(2).toNanos())
                .allMatch(it -> it.delays().stream().allMatch(delay -> delay + 2 * it.sync() <= 40_000_000));
    }
}
