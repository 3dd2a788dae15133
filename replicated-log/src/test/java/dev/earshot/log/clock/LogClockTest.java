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
        clock = new LogClock(clocks, () -> voters, errors::containsKey);
        clock.restored(timeInLog);
    }

    private void pass(long millis) {
        for (long left = millis; left > 0; left -= 100) {
            date += 100;
            monotonic += 100;
            clocks.readOwn();
            Stream.of("p1", "p2").filter(errors::containsKey).forEach(name -> {
                clocks.heard(name, date + errors.get(name));
                if (clocks.wantsEcho(name)) {
                    clocks.answered(name, clocks.echo(), date + errors.get(name));
                }
            });
        }
    }

    /** How far the time of a batch after this while is ahead of the date. */
    private long errorAfter(long millis) {
        pass(millis);
        long time = clock.propose();
        clock.applied(new LogBatch(time, 0, "p0", List.of()), time);
        return time - date;
    }

    @Test
    void after_a_restart_with_a_member_down_the_log_tells_which_of_two_clocks_is_wrong() {
        errors.remove("p2");
        for (String wrong : List.of("p0", "p1")) {
            for (long error : new long[] {YEAR, -YEAR}) {
                errors.replaceAll((name, old) -> name.equals(wrong) ? error : 0);
                start(date - HOUR);

                assertThat(clock.isKnown()).isFalse();
                assertThat(errorAfter(100)).isZero();
                assertThat(errorAfter(10_000)).isCloseTo(0, within(10L));
                assertThat(clock.skew()).isZero();
            }
        }
        assertThat(notices)
                .hasSize(4)
                .contains("the clock of p1 is 31536000 s ahead of that of p0; set the one that is wrong");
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

            assertThat(errorAfter(100)).isBetween(0L, WallClockEstimate.TOLERANCE);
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
        assertThat(doubtAfterLateAnswer(0)).isZero();
    }

    @Test
    void a_late_answer_counts_in_full_if_the_clock_has_moved() {
        assertThat(doubtAfterLateAnswer(1000)).isEqualTo(4500);
    }

    /** The echo waits for 3.5 s at p1, whose clock takes this step meanwhile. The answer travels for 0.5 s. */
    private long doubtAfterLateAnswer(long step) {
        errors.remove("p2");
        start(date);
        assertThat(errorAfter(5000)).isZero();
        String echo = clocks.echo();
        date += 4000;
        monotonic += 4000;

        clocks.heard("p1", date + step - 500);
        clocks.answered("p1", echo, date + step - 500);

        assertThat(errorAfter(0)).isZero();
        return clock.doubt();
    }

    @Test
    void among_members_that_tell_no_time_the_own_clock_counts() {
        start(date - HOUR);

        clocks.heard("p1", MemberClocks.UNTOLD);

        assertThat(errorAfter(0)).isZero();
    }
}
