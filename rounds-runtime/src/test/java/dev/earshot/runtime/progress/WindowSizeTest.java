package dev.earshot.runtime.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WindowSizeTest {
    private static final long MILLISECOND = 1_000_000;

    private final WindowSize size = new WindowSize();
    private long now;

    /** A group in which an instance takes this long, and that decides at most one in each millisecond. */
    private void decide(int count, long latencyMillis) {
        for (int i = 0; i < count; i++) {
            long latency = Math.max(latencyMillis, size.places()) * MILLISECOND;
            now += latency / size.places();
            size.measured(latency, latency / 4, MILLISECOND, true);
            size.decided(now);
        }
    }

    @Test
    void it_settles_at_two_to_three_times_what_keeps_the_group_busy() {
        decide(2_000, 100);

        assertThat(size.places()).isBetween(200, 300);
    }

    @Test
    void a_group_that_the_fewest_places_keep_busy_gets_twice_those() {
        decide(2_000, 1);

        assertThat(size.places()).isEqualTo(2 * WindowSize.FEWEST);
    }

    @Test
    void on_a_slow_network_it_needs_few_steps() {
        while (size.places() < 500) {
            decide(1, 1_200);
        }

        assertThat(now).isLessThan(5 * 1_200 * MILLISECOND);
    }

    @Test
    void it_measures_anew_when_instances_have_become_slower() {
        decide(2_000, 10);
        decide(10_000, 500);

        assertThat(size.places()).isBetween(1_000, 1_500);
    }

    @Test
    void a_long_time_without_a_decision_is_overdue() {
        decide(2_000, 100);

        assertThat(size.isOverdue(now + 300 * MILLISECOND)).isFalse();
        assertThat(size.isOverdue(now + 3_000 * MILLISECOND)).isTrue();
    }
}
