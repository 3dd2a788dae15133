package dev.earshot.runtime.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.progress.Timestamps;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoundTripMeterTest {
    private static final long SECOND = 1_000_000_000;
    private static final long NOW = 100 * SECOND;

    /** The meter of p0, to which p1, p2, … have just answered after so many seconds. */
    private static RoundTripMeter measured(int liars, int... seconds) {
        RoundTripMeter meter = new RoundTripMeter(seconds.length + 1, liars);
        for (int peer = 1; peer <= seconds.length; peer++) {
            assertThat(meter.toSend(peer, true, 0)).isNotNull();
            meter.received(peer, new Timestamps(Timestamps.NONE, NOW - seconds[peer - 1] * SECOND), NOW);
        }
        return meter;
    }

    @Test
    void a_majority_does_not_wait_for_the_slowest() {
        RoundTripMeter meter = measured(0, 50, 1, 2, 3);

        assertThat(meter.toMajority(NOW)).isEqualTo(2 * SECOND);
        assertThat(meter.toSlowest(NOW)).isEqualTo(50 * SECOND);
        assertThat(meter.to(1, NOW)).isEqualTo(50 * SECOND);
    }

    @Test
    void no_liar_gives_a_longer_time_than_an_honest_peer() {
        RoundTripMeter meter = measured(1, 50, 1, 2);

        assertThat(List.of(meter.toMajority(NOW), meter.toSlowest(NOW), meter.to(1, NOW)))
                .containsOnly(2 * SECOND);
    }

    @Test
    void nor_does_one_that_alone_answers_or_keeps_old_measurements_alive() {
        RoundTripMeter meter = measured(1, 50, 1, 2);

        assertThat(meter.toSlowest(NOW + 10 * SECOND)).isZero();
    }

    @Test
    void an_echo_leaves_out_the_time_for_which_it_was_kept() {
        RoundTripMeter meter = new RoundTripMeter(2, 0);
        meter.received(1, new Timestamps(7, Timestamps.NONE), NOW);

        assertThat(meter.toSend(1, false, NOW + 5)).isEqualTo(new Timestamps(Timestamps.NONE, 12));
        assertThat(meter.toSend(1, false, NOW + 6)).isNull();
    }

    @Test
    void old_measurements_and_echoes_from_the_future_do_not_count() {
        assertThat(measured(0, 1, 1).toMajority(NOW + 3 * SECOND)).isZero();
        assertThat(measured(0, -1, -1).toSlowest(NOW)).isZero();
    }
}
