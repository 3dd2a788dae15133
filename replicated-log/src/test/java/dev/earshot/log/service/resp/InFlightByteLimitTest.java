package dev.earshot.log.service.resp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InFlightByteLimitTest {
    @Test
    void a_small_request_does_not_overtake_a_large_one_that_waits() {
        InFlightByteLimit allowance = new InFlightByteLimit();
        List<String> served = new ArrayList<>();

        assertThat(allowance.take(10, () -> served.add("first"), () -> {})).isTrue();
        assertThat(allowance.take(InFlightByteLimit.BYTES, () -> served.add("large"), () -> {}))
                .isFalse();
        assertThat(allowance.take(1, () -> served.add("small"), () -> {})).isFalse();
        allowance.release(10);
        assertThat(served).containsExactly("large");
        allowance.release(InFlightByteLimit.BYTES);
        assertThat(served).containsExactly("large", "small");
    }

    @Test
    void the_log_can_keep_the_answers_in_flight_if_their_small_value_becomes_the_longest() {
        int longest = 1 << 20;
        long inFlight = InFlightByteLimit.BYTES / InFlightByteLimit.forAnswer(1, longest);

        assertThat(inFlight * longest).isLessThanOrEqualTo(Runtime.getRuntime().maxMemory() / 10);
        assertThat(InFlightByteLimit.forAnswer(0, longest)).isZero();
    }

    @Test
    void those_that_are_given_up_take_no_bytes() {
        InFlightByteLimit allowance = new InFlightByteLimit();
        List<String> told = new ArrayList<>();
        allowance.take(InFlightByteLimit.BYTES, () -> {}, () -> {});
        allowance.take(1, () -> told.add("served"), () -> told.add("given up"));

        allowance.giveUp();
        allowance.release(InFlightByteLimit.BYTES);

        assertThat(told).containsExactly("given up");
        assertThat(allowance.take(InFlightByteLimit.BYTES, () -> {}, () -> {})).isTrue();
    }
}
