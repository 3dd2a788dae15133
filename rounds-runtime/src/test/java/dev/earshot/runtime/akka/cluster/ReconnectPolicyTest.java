package dev.earshot.runtime.akka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReconnectPolicyTest {
    private final ReconnectPolicy patience = new ReconnectPolicy();

    private void answeredFor(int ticks, int roundTrip) {
        for (int i = 0; i < ticks; i++) {
            patience.tick();
            patience.controlAnswered(patience.now() - roundTrip);
            patience.messagesAnswered();
        }
    }

    private void silentFor(int ticks) {
        for (int i = 0; i < ticks; i++) {
            patience.tick();
        }
    }

    private int ticksUntilDead() {
        long established = patience.now();
        while (!patience.isDead(established)) {
            patience.tick();
        }
        return (int) (patience.now() - established);
    }

    private int ticksUntilMessagesAreGivenUp() {
        int ticks = 0;
        for (; !patience.givesUpMessages(); ticks++) {
            patience.tick();
            patience.controlAnswered(patience.now());
        }
        return ticks;
    }

    @Test
    void a_long_silence_does_not_lengthen_an_attempt() {
        answeredFor(10, 0);

        assertThat(ticksUntilDead()).isEqualTo(ReconnectPolicy.SILENCE);
        for (int attempt = 0; attempt < 10_000; attempt++) {
            assertThat(ticksUntilDead()).isEqualTo(ReconnectPolicy.ATTEMPT);
        }
    }

    @Test
    void a_probe_that_waited_out_a_partition_is_no_slow_answer() {
        answeredFor(10, 0);
        silentFor(100);

        patience.controlAnswered(12);
        patience.controlAnswered(14);

        assertThat(ticksUntilDead()).isEqualTo(ReconnectPolicy.SILENCE);
    }

    @Test
    void slow_answers_lengthen_the_wait_up_to_a_limit_until_they_are_fast_again() {
        answeredFor(10, 3);
        assertThat(ticksUntilDead()).isEqualTo(12);

        answeredFor(100, 50);
        assertThat(ticksUntilDead()).isEqualTo(ReconnectPolicy.LONGEST);

        answeredFor(10, 0);
        assertThat(ticksUntilDead()).isEqualTo(ReconnectPolicy.SILENCE);
    }

    @Test
    void a_slow_handshake_lengthens_attempts_until_a_connection_has_settled() {
        silentFor(10);

        patience.handshakeTook(3000);

        assertThat(ticksUntilDead()).isEqualTo(48);
        answeredFor(30, 0);
        assertThat(ticksUntilDead()).isEqualTo(ReconnectPolicy.SILENCE);
    }

    @Test
    void a_congested_message_stream_gets_more_time_and_a_partition_is_still_found_at_once() {
        answeredFor(10, 0);

        assertThat(ticksUntilMessagesAreGivenUp()).isEqualTo(7);
        assertThat(ticksUntilMessagesAreGivenUp()).isEqualTo(14);
        assertThat(ticksUntilMessagesAreGivenUp()).isEqualTo(28);
        assertThat(ticksUntilDead()).isEqualTo(ReconnectPolicy.SILENCE);

        answeredFor(3 * ReconnectPolicy.CALM, 0);
        assertThat(ticksUntilMessagesAreGivenUp()).isEqualTo(7);
    }
}
