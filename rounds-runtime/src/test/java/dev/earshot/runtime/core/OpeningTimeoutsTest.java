package dev.earshot.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.RoundOrder;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpeningTimeoutsTest {
    @Test
    void a_timeout_of_phases_grows_with_each_phase_after_the_opening() {
        RoundOrder order = new RoundOrder(3, 2);
        Duration step = Duration.ofMillis(1);
        Timing timing = new Timing(
                TimeoutPolicy.phases(step, step, Duration.ofSeconds(1)).forProcess(3, order.size()), order);

        assertThat(IntStream.range(0, 9).mapToLong(round -> timing.nanos(round, order.place(round)) / step.toNanos()))
                .containsExactly(1L, 1L, 1L, 1L, 1L, 2L, 2L, 3L, 3L);
        assertThat(timing.nanos(1 << 30, order.place(1 << 30))).isEqualTo(1_000_000_000);
    }
}
