package dev.earshot.protocols.progress;

import static dev.earshot.protocols.progress.Schedules.setting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.experiments.stall.FaultSchedule;
import dev.earshot.experiments.stall.FaultScheduleSpace;
import dev.earshot.experiments.stall.Outage;
import dev.earshot.experiments.stall.Quirk;
import dev.earshot.experiments.stall.ScheduleOutcome;
import dev.earshot.experiments.stall.WorstScheduleSearch;
import dev.earshot.experiments.stall.WorstScheduleSearch.Found;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the rules on pace achieve in virtual time, and that each of them is needed. */
@NullMarked
class OnePaceTest {
    private static final String HUB = "delay: 1ms + p0 p1 <-> p2 p3 30ms";

    private static SingleInstance<?> run(String algorithm, int n, String rules, String... lines) {
        return Schedules.run(setting(
                algorithm,
                n,
                Stream.concat(Stream.of("rules: " + rules), Stream.of(lines)).toArray(String[]::new)));
    }

    /** When p0 to p3 have their results; infinity if one has none. */
    private static double secondsOfFour(SingleInstance<?> run) {
        return IntStream.range(0, 4)
                .mapToDouble(p -> run.episode()
                        .result(p)
                        .map(Episode.Result::at)
                        .map(nanos -> nanos / 1e9)
                        .orElse(Double.POSITIVE_INFINITY))
                .max()
                .orElseThrow();
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash: restarts(p4, up 800ms, down 200ms)",
                "clocks: p4 10",
                "timeout: elastic(100ms, 2, 2s) + p4 100ms"
            })
    void one_process_delays_the_others_by_at_most_twice_what_its_crash_would(String quirk) {
        double crashed = secondsOfFour(run("LastVoting", 5, "0.8", "delay: 400ms", "crash: p4"));

        assertThat(secondsOfFour(run("LastVoting", 5, "0.8", "delay: 400ms", "journal: 0ms", quirk, "limit: 15s")))
                .isLessThanOrEqualTo(2 * crashed);
        assertThat(secondsOfFour(run(
                        "LastVoting", 5, "0.8 - majority-pace", "delay: 400ms", "journal: 0ms", quirk, "limit: 15s")))
                .isInfinite();
    }

    @Tag("medium")
    @Test
    void without_the_pace_of_the_majority_a_fast_clock_sets_it() {
        assertThat(secondsOfFour(
                        run("LastVoting", 5, "0.8 - majority-pace", "delay: 300ms", "clocks: p4 100", "limit: 6s")))
                .isInfinite();
        assertThat(secondsOfFour(run("LastVoting", 5, "0.8", "delay: 300ms", "clocks: p4 100", "limit: 6s")))
                .isFinite();
    }

    @ParameterizedTest
    @ValueSource(strings = {"LastVoting", "OneThirdRule"})
    void a_fast_clock_does_not_rush_quick_rounds_either(String algorithm) {
        String[] fast = {"delay: 40ms", "clocks: p4 100", "limit: 400ms"};

        assertThat(secondsOfFour(run(algorithm, 5, "0.8", fast))).isLessThan(0.2);
        assertThat(secondsOfFour(run(algorithm, 5, "0.8 - majority-pace", fast)))
                .isInfinite();
    }

    /** p2 hears only the fast p0, while p1 keeps pulling p3 and p4 a few rounds ahead. */
    @Test
    void a_fast_clock_and_endless_restarts_do_not_keep_the_others_apart() {
        SingleInstance<?> run = run(
                "LastVoting",
                5,
                "0.8",
                "delay: 10ms + p0 -> p1 400ms + p1 -> p3 380ms + p1 -> p2 p4 400ms + p2 -> p1 390ms + p3 -> p4 90ms"
                        + " + p4 -> p3 100ms",
                "partition: cut(p0 p2 -> p1 p4)@0ms..118930ms + cut(p3 -> p2)@0ms..59465ms",
                "crash: restarts(p1, up 800ms, down 2s)",
                "clocks: p0 10",
                "journal: 0ms",
                "limit: 150s");

        assertThat(IntStream.of(2, 3, 4)).allMatch(p -> run.episode().result(p).isPresent());
    }

    @Test
    void short_timeouts_at_a_minority_do_not_rush_a_waiting_algorithm() {
        String[] lines = {
            "delay: 400ms + p0 -> p1 10ms + p1 -> p0 p2 p4 10ms",
            "partition: cut(p0 p1 p4 -> p3)@0ms..1ms",
            "timeout: elastic(100ms, 2, 2s) + p2 40ms + p3 100ms",
            "limit: 20s"
        };
        List<Integer> inputs = List.of(4, 3, 4, 0, 4);

        assertThat(Schedules.run(setting("UniformVoting", 5, lines), inputs).isDecided())
                .isTrue();
    }

    @Test
    void a_majority_that_has_met_gives_up_keeping_rounds_for_a_crashed_process() {
        String[] lines = {
            "delay: 1ms",
            "crash: p0 + p1@0ms..252ms",
            "pause: p2@72ms..137718ms + p3@177ms..1427ms",
            "journal: 0ms",
            "limit: 160s"
        };

        assertThat(run("OneStepPaxos", 4, "0.8", lines).isDecided()).isTrue();
    }

    @Test
    void a_process_that_is_back_need_not_wait_for_a_repeat() {
        String[] lines = {"delay: 1ms", "crash: p1 + p3@0ms..20s", "journal: 1ms", "limit: 20400ms"};

        assertThat(run("OneThirdRule", 4, "0.8", lines).isDecided()).isTrue();
    }

    @Test
    void half_of_the_group_falls_into_step_although_it_is_less_than_two_rounds_apart() {
        String[] lines = {"crash: p3 + p2 + p1@0ms..317ms", "journal: 0ms", "limit: 120s"};

        assertThat(run("CentralLock", 4, "0.8", lines).isDecided()).isTrue();
    }

    @Test
    void a_majority_that_is_too_few_joins_the_process_that_is_ahead() {
        SingleInstance<?> run = run(
                "OneThirdRule",
                5,
                "0.8",
                "delay: 40ms",
                "crash: p0",
                "pause: p1@0s..600s + p2@0s..600s + p3@0s..600s",
                "limit: 604s");

        assertThat(run.isDecided()).isTrue();
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(ints = {17, 33})
    void a_large_group_on_a_slow_network_needs_little_more_than_quick_rounds_alone(int n) {
        SingleInstance<?> quick = run("LastVoting", n, "plain + telling + quiet", "delay: 900ms");
        SingleInstance<?> timed = run("LastVoting", n, "0.8", "delay: 900ms");

        assertThat(timed.last()).isBetween(0L, quick.last() * 3 / 2);
        assertThat(timed.messages()).isLessThan(quick.messages() * 3 / 2);
    }

    /** The mean seconds and messages of ten instances after the first. */
    private record Later(double seconds, long messages) {
        static Later of(Setting setting) {
            LoadedGroup<?> group = LoadedGroup.of(setting);
            group.latencyOfNext();
            long before = group.messages();
            double seconds = IntStream.range(0, 10)
                    .mapToDouble(i -> group.latencyOfNext())
                    .sum();
            return new Later(seconds / 10, (group.messages() - before) / 10);
        }
    }

    @Test
    void later_instances_wait_as_long_as_the_first_has_had_to() {
        Later never = Later.of(setting("OneThirdRule", 5, HUB, "catch-up: never"));
        Later later = Later.of(setting("OneThirdRule", 5, HUB, "rules: 0.8"));

        assertThat(later.seconds()).isLessThan(2 * never.seconds());
        assertThat(later.messages()).isLessThan(2 * never.messages());
        assertThat(Later.of(setting("OneThirdRule", 5, HUB, "rules: 0.8 - memory"))
                        .seconds())
                .isGreaterThan(1);
    }

    @Test
    void they_begin_with_the_timeout_that_it_has_needed() {
        assertThat(Later.of(setting("LastVoting", 5, "delay: 900ms", "timeout: backoff(100ms, 2, 2s)", "rules: 0.8"))
                        .seconds())
                .isLessThan(4.5 * 0.9);
    }

    @Tag("medium")
    @Test
    void they_fall_back_early_if_its_rounds_have_closed_too_early() {
        assertThat(Later.of(setting("OneThirdRule", 4, HUB, "close: first(2)", "rules: 0.8"))
                        .seconds())
                .isLessThan(0.2);
    }

    @Test
    void they_do_not_wait_in_timed_rounds_for_a_process_that_it_has_missed() {
        Later remembering = Later.of(setting("LastVoting", 7, "crash: p0 + p1 + p2", "rules: 0.8"));
        Later forgetting = Later.of(setting("LastVoting", 7, "crash: p0 + p1 + p2", "rules: 0.8 - memory"));

        assertThat(remembering.seconds()).isLessThan(forgetting.seconds() - 0.1);
    }

    @Test
    void a_crash_at_the_end_of_an_outage_costs_a_grace_and_not_two_of_the_largest_timeouts() {
        String[] lines = {"partition: p0 p1 | p2 p3@0s..20s", "crash: p0@20s", "limit: 22500ms"};

        assertThat(run("OneThirdRule", 5, "0.8", lines).isDecided()).isTrue();
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"LastVoting", "OneThirdRule", "UniformVoting", "OneStepPaxos"})
    void no_searched_quirk_stalls_a_group(String algorithm) {
        Found found = Schedules.searchWith(
                EnumSet.allOf(Quirk.Kind.class),
                setting(algorithm, 5, "rules: 0.8"),
                400,
                Long.getLong("seeds.first", 0),
                1_000);

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(ScheduleOutcome.Kind.DECIDED);
    }

    @Tag("heavy")
    @Test
    void no_searched_outage_stalls_a_group_under_load() {
        Found found = Schedules.searchLoaded(setting("LastVoting", 5, "rules: 0.8"), 0, 30);

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(ScheduleOutcome.Kind.DECIDED);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"LastVoting, 1", "LastVoting, 3", "OneThirdRule, 2", "OneThirdRule, 4"})
    void no_searched_schedule_stalls_a_group_in_which_some_members_have_fewer_rules(String algorithm, int upgraded) {
        Protocol<?> protocol = setting(algorithm, 5).protocol();
        List<Object> inputs = protocol.someInputs(5);
        List<RuleSet> rules = IntStream.range(0, 5)
                .mapToObj(p -> p < upgraded
                        ? RuleSet.RELEASE_0_8
                        : RuleSet.parse("0.8 - majority-pace - memory - flow-control"))
                .toList();
        FaultScheduleSpace schedules = new FaultScheduleSpace(
                protocol,
                inputs,
                inputs,
                Duration.ofMillis(400),
                EnumSet.of(Outage.Kind.CUT, Outage.Kind.CRASH),
                PidSet.empty());

        Found found = new WorstScheduleSearch(schedules, it -> fate(protocol, rules, it), () -> false)
                .run(Long.getLong("seeds.first", 0), Integer.getInteger("seeds.count", 30), tried -> {});

        assertThat(found.fate().kind()).as("under %s", found.worst().texts()).isEqualTo(ScheduleOutcome.Kind.DECIDED);
    }

    /** Three instances; the time is that until the last has all its results. */
    private static ScheduleOutcome fate(Protocol<?> protocol, List<RuleSet> rules, FaultSchedule schedule) {
        SeparateMembers<?> group = new SeparateMembers<>(
                protocol,
                rules,
                (from, to, now) -> schedule.outages().stream().anyMatch(it -> loses(it, from, to, now))
                        ? -1
                        : schedule.delay(from, to));
        for (int instance = 1; instance <= 3; instance++) {
            for (int p = 0; p < schedule.n(); p++) {
                group.start(p, instance, schedule.inputs().get(p));
            }
        }
        boolean isDecided = group.runUntil(
                () -> schedule.steady().stream()
                        .allMatch(p -> IntStream.rangeClosed(1, 3)
                                .allMatch(i -> group.member(p.index()).result(i) != null)),
                schedule.stableAt() + Duration.ofMinutes(5).toNanos());
        return isDecided
                ? new ScheduleOutcome(ScheduleOutcome.Kind.DECIDED, Math.max(0, group.now() - schedule.stableAt()))
                : ScheduleOutcome.of(ScheduleOutcome.Kind.STALLED);
    }

    private static boolean loses(Outage outage, int from, int to, long now) {
        return outage.processes().contains(from)
                && now >= outage.from()
                && (outage.kind() == Outage.Kind.CRASH || (outage.receivers().contains(to) && now < outage.until()));
    }
}
