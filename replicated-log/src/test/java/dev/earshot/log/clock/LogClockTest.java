package dev.earshot.log.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The cases that the simulation's jumping clocks leave out. The member is p0. */
class LogClockTest {
    private static final long HOUR = 3_600_000;
    private static final long YEAR = 365 * 24 * HOUR;

    /** The error of the wall clock of each member that is up. */
    private final Map<String, Long> errors = new TreeMap<>(Map.of("p0", 0L, "p1", 0L, "p2", 0L));

    private final List<String> notices = new ArrayList<>();
    private long date = 50 * YEAR;
    private long monotonic;
    private MemberClocks clocks;
    private LogClock clock;

    private void start(long timeInLog) {
        List<ConfiguredMember> voters = Stream.of("p0", "p1", "p2")
                .map(name -> new ConfiguredMember(name, "", 1, ConfiguredMember.Role.VOTER))
                .toList();
        clocks = new MemberClocks(
                "p0", 1, () -> monotonic * 1_000_000, () -> date + errors.get("p0"), notices::add, 1_000_000_000);
        clock = new LogClock(clocks, () -> voters);
        clock.restored(timeInLog);
    }

    private void pass(long millis) {
        for (long left = millis; left > 0; left -= 100) {
            date += 100;
            monotonic += 100;
            clocks.readOwn();
            do {
                ask();
            } while (clocks.isRoundOver());
        }
    }

    private void ask() {
        if (clocks.isRoundOver()) {
            clock.update();
            clocks.nextRound();
        }
        Stream.of("p1", "p2")
                .filter(name -> errors.containsKey(name) && clocks.wantsEcho(name))
                .forEach(name -> clocks.answered(name, clocks.echo(), date + errors.get(name)));
    }

    /** How far the time of a batch after this while is ahead of the date. */
    private long errorAfter(long millis) {
        pass(millis);
        long time = clock.isKnown() ? clock.propose() : clock.millis();
        clock.applied(new LogBatch(time, 0, "p0", List.of()), time);
        return time - date;
    }

    @Test
    void after_a_restart_with_a_member_down_a_clock_that_is_a_year_ahead_neither_counts_nor_prolongs_keys() {
        errors.remove("p2");
        for (String wrong : List.of("p0", "p1")) {
            errors.replaceAll((name, old) -> name.equals(wrong) ? YEAR : 0);
            start(date - HOUR);

            assertThat(clock.isKnown()).isFalse();
            assertThat(errorAfter(2100)).isZero();
            assertThat(clock.isKnown()).isTrue();
            assertThat(errorAfter(10_000)).isZero();
            assertThat(clock.doubt()).isZero();
            assertThat(clock.skew()).isZero();
        }
        assertThat(notices)
                .hasSize(2)
                .contains("the clock of p1 is 31536000 s ahead of that of p0; set the one that is wrong");
    }

    /** The same readings would come from a right clock, one that is ahead, and a log that was ahead before. */
    @Test
    void after_a_restart_with_a_member_down_a_slow_clock_leaves_the_downtime_in_doubt_until_the_third_is_heard() {
        for (String wrong : List.of("p0", "p1")) {
            errors.remove("p2");
            errors.replaceAll((name, old) -> name.equals(wrong) ? -YEAR : 0);
            start(date - 48 * HOUR);

            assertThat(errorAfter(10_000)).isCloseTo(-48 * HOUR, within(10L));
            assertThat(clock.doubt()).isCloseTo(48 * HOUR, within(10L));
            assertThat(clock.skew()).isZero();
            errors.put("p2", 0L);
            assertThat(errorAfter(100)).isZero();
            assertThat(clock.doubt()).isZero();
        }
    }

    @Test
    void the_date_that_three_clocks_have_shown_stays_known_when_one_member_stops_and_another_clock_goes_wrong() {
        for (long error : new long[] {HOUR, -HOUR}) {
            errors.putAll(Map.of("p1", 0L, "p2", error));
            start(date);
            pass(5000);
            errors.remove("p2");
            errors.put("p1", error);

            assertThat(errorAfter(60_000)).isZero();
            assertThat(clock.doubt()).isZero();
        }
    }

    @Test
    void a_machine_that_runs_slow_or_fast_while_a_member_is_down_ends_no_key_early() {
        for (long gain : new long[] {-1, 1}) {
            errors.putAll(Map.of("p0", 0L, "p2", 0L));
            start(date);
            pass(5000);
            errors.remove("p2");

            for (long passed = 0; passed < HOUR / 4; passed += 1000) {
                pass(1000);
                date -= gain;
                errors.merge("p0", gain, Long::sum);
            }

            long error = errorAfter(0);
            assertThat(error).isLessThanOrEqualTo(250);
            assertThat(error + clock.doubt()).isGreaterThanOrEqualTo(-250);
        }
    }

    @Test
    void with_a_member_down_a_wrong_clock_widens_the_doubt_by_a_thousandth_of_the_time() {
        for (long error : new long[] {HOUR, -HOUR}) {
            errors.putAll(Map.of("p1", error, "p2", 0L));
            start(date);
            pass(5000);
            errors.remove("p2");

            assertThat(errorAfter(1_000_000)).isBetween(-1000L, 0L);
            assertThat(clock.doubt()).isCloseTo(1000, within(5L));
        }
    }

    @Test
    void a_leader_whose_clock_keeps_jumping_goes_on_with_a_member_down() {
        errors.remove("p2");
        start(date);
        int known = 0;
        for (int second = 0; second < 60; second++) {
            errors.put("p0", second % 2 * HOUR);
            pass(1000);
            if (clock.isKnown()) {
                known++;
                assertThat(errorAfter(0)).isZero();
            }
        }

        assertThat(known).isGreaterThanOrEqualTo(30);
    }

    @Test
    void a_time_that_is_a_year_ahead_runs_on_and_one_clock_cannot_add_to_it() {
        start(date + YEAR);

        assertThat(errorAfter(10_000)).isEqualTo(YEAR - 10).isEqualTo(clock.skew());
        errors.remove("p2");
        errors.put("p0", YEAR + HOUR);
        assertThat(errorAfter(10_000)).isEqualTo(YEAR - 20);
    }

    @Test
    void a_brief_jump_of_two_clocks_and_a_jump_of_the_monotonic_clock_do_not_count() {
        start(date);
        pass(5000);

        errors.putAll(Map.of("p0", YEAR, "p1", YEAR));
        assertThat(errorAfter(1000)).isZero();
        errors.replaceAll((name, old) -> 0L);
        monotonic += YEAR;
        assertThat(errorAfter(100)).isZero();
    }

    @Test
    void a_clock_that_runs_at_twice_the_speed_gains_nothing() {
        start(date);
        for (int step = 0; step < 200; step++) {
            errors.merge("p0", 100L, Long::sum);

            assertThat(errorAfter(100)).isBetween(0L, 250L);
        }
    }

    @Test
    void a_suspend_counts_with_the_next_frames() {
        start(date);
        pass(5000);

        date += HOUR;

        assertThat(errorAfter(100)).isZero();
    }

    @Test
    void after_a_suspend_of_any_length_with_a_member_down_no_batch_gets_the_old_time() {
        errors.remove("p2");
        for (long suspend : new long[] {HOUR, 48 * HOUR}) {
            start(date);
            assertThat(errorAfter(5000)).isZero();

            date += suspend;
            for (int step = 0; step < 30 && !clock.isKnown(); step++) {
                pass(100);
            }

            assertThat(clock.isKnown()).isTrue();
            assertThat(errorAfter(0)).isZero();
        }
    }

    @Test
    void an_echo_that_has_waited_at_a_paused_member_prolongs_no_key() {
        errors.remove("p2");
        for (long waited : new long[] {1500, 3500}) {
            start(date);
            assertThat(errorAfter(5000)).isZero();
            clocks.nextRound();
            String echo = clocks.echo();
            date += waited + 400;
            monotonic += waited + 400;

            clocks.answered("p1", echo, date - 400);

            assertThat(errorAfter(0)).isZero();
            assertThat(clock.doubt()).isZero();
        }
    }

    @Test
    void an_answer_may_have_been_read_at_any_time_since_its_echo_left() {
        errors.remove("p2");
        errors.put("p0", -HOUR);
        start(date - 60_000);
        for (int round = 0; round < 2; round++) {
            clocks.nextRound();
            String echo = clocks.echo();
            long reading = date;
            date += 1500;
            monotonic += 1500;
            clocks.answered("p1", echo, reading);
        }

        assertThat(errorAfter(0) + clock.doubt()).isZero();
    }

    @Test
    void an_answer_to_an_echo_from_before_a_suspend_is_no_reading() {
        start(date);
        String echo = clocks.echo();
        date += HOUR;

        assertThat(clocks.answered("p1", echo, date - HOUR)).isFalse();
        assertThat(clocks.answered("p1", clocks.echo(), date)).isTrue();
    }
}
