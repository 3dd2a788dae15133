package dev.earshot.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.simulation.Schedule.Choice;
import dev.earshot.log.simulation.Schedule.Strike;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SlowRunTest {
    @Test
    void reads_end_under_steady_writes_on_slow_disks() {
        passes(Schedule.CALM.with(Choice.SYNC, 150));
    }

    @Test
    void reads_end_under_steady_writes_on_long_links() {
        passes(Schedule.CALM.with(Choice.ROUND_TRIP, 300));
    }

    @Test
    void writes_end_with_syncs_close_to_the_timeout() {
        passes(Schedule.CALM.with(Choice.SYNC, 650));
    }

    @Test
    void a_leader_is_elected_over_long_links() {
        passes(Schedule.CALM.with(Choice.ROUND_TRIP, 500).with(Strike.LOSE_LEADER));
    }

    @Test
    void a_new_disk_gets_its_vote_over_long_links() {
        passes(Schedule.CALM.with(Choice.ROUND_TRIP, 500).with(Strike.LOSE_DISK));
    }

    @Test
    void a_lock_holds_after_a_pause_of_all() {
        passes(Schedule.CALM.with(Strike.PAUSE_ALL).with(Choice.LENGTH, 12_000).with(Choice.STAGGER, 300));
    }

    @Test
    void a_lock_holds_after_a_suspend_of_all() {
        passes(Schedule.CALM.with(Strike.SUSPEND_ALL).with(Choice.LENGTH, 4000));
    }

    @Test
    void a_lock_holds_after_a_restart_with_a_slow_clock_and_a_late_member() {
        passes(Schedule.CALM
                .with(Strike.RESTART_ALL)
                .with(Choice.LENGTH, 12_000)
                .with(Choice.CLOCK_ERROR, -4000)
                .with(Choice.STRAGGLER, 7000));
    }

    @Test
    void no_lock_is_prolonged_by_a_suspend_if_the_wait_for_the_clocks_ends_within_a_round() {
        assertThat(new SlowRun(Schedule.of(971_520), null).run()).isLessThanOrEqualTo(1);
    }

    @Test
    @Tag("heavy")
    void the_worst_schedules_stay_within_the_bounds() {
        for (long seed = 0; seed < 2; seed++) {
            assertThat(WorstSchedules.climb(seed)).isBetween(0.2, 1.0);
        }
    }

    private static void passes(Schedule schedule) {
        for (long seed = 0; seed < 2; seed++) {
            assertThat(new SlowRun(new Schedule(seed, schedule.choices()), null).run())
                    .isLessThanOrEqualTo(1);
        }
    }
}
