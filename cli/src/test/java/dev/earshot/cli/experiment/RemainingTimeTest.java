package dev.earshot.cli.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RemainingTimeTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void the_slow_first_runs_give_no_estimate_and_spoil_none() {
        RemainingTime remaining = new RemainingTime(0);

        assertThat(remaining.seconds(SECOND, 1, 1000)).isEmpty();
        assertThat(remaining.seconds(2 * SECOND, 10, 1000)).isEmpty();
        assertThat(remaining.seconds(3 * SECOND, 105, 1000)).isEmpty();
        assertThat(remaining.seconds(4 * SECOND, 200, 1000)).hasValue(8);
    }

    @Test
    void a_few_long_runs_give_none() {
        RemainingTime remaining = new RemainingTime(0);

        assertThat(remaining.seconds(60 * SECOND, 1, 10)).isEmpty();
        assertThat(remaining.seconds(120 * SECOND, 2, 10)).isEmpty();
        assertThat(remaining.seconds(360 * SECOND, 6, 10)).hasValue(240);
    }
}
