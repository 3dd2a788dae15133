package dev.earshot.log.clock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RoundTripTimesTest {
    private long millis = 1;
    private final MemberClocks clocks =
            new MemberClocks("p0", 1, () -> millis * 1_000_000, () -> millis, notice -> {}, 1_000_000_000);

    private void answerAfter(long... delays) {
        for (long delay : delays) {
            String echo = clocks.echo();
            millis += delay;
            clocks.answered("p1", echo, millis);
            clocks.nextRound();
        }
    }

    @Test
    void a_round_trip_is_the_shortest_of_the_last_three_echoes() {
        answerAfter(40, 900, 400);
        assertThat(clocks.roundTrips().to("p1")).hasValue(40);

        answerAfter(410);

        assertThat(clocks.roundTrips().to("p1")).hasValue(400);
        assertThat(clocks.roundTrips().to("p2")).isEmpty();
    }
}
