package dev.earshot.runtime.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.progress.RoundTrips.RoundTrip;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    private static final long MILLISECOND = 1_000_000;

    /** The clock of a peer is this far ahead. */
    private static final long SKEW = 123_456 * MILLISECOND;

    private final RoundTrips own = new RoundTrips(3);
    private long now;

    /** A message goes to the peer, which answers after a while. */
    private void exchange(int peer, long oneWayMillis, long keptMillis) {
        now += 20 * MILLISECOND;
        own.watch(now);
        RoundTrips other = new RoundTrips(3);
        Timestamps sent = own.toSend(peer, now);
        now += oneWayMillis * MILLISECOND;
        other.received(0, sent, now + SKEW);
        now += keptMillis * MILLISECOND;
        Timestamps answer = other.toSend(0, now + SKEW);
        now += oneWayMillis * MILLISECOND;
        own.received(peer, answer, now);
    }

    private RoundTrip mostQueued(long longestQueueMillis) {
        return own.mostQueued(1_000 * MILLISECOND, longestQueueMillis * MILLISECOND, now)
                .orElseThrow();
    }

    @Test
    void neither_the_peers_clock_nor_its_time_to_answer_counts() {
        exchange(1, 300, 700);

        assertThat(mostQueued(1_000)).isEqualTo(new RoundTrip(600 * MILLISECOND, 0, 0, 600 * MILLISECOND));
    }

    @Test
    void a_queue_stands_once_all_of_the_last_samples_have_seen_it() {
        exchange(1, 1, 0);
        for (int i = 0; i < 7; i++) {
            exchange(1, 101, 0);
        }
        assertThat(mostQueued(1_000).standing()).isZero();

        exchange(1, 101, 0);

        assertThat(mostQueued(1_000).standing()).isEqualTo(200 * MILLISECOND);
    }

    @Test
    void delays_that_vary_are_no_long_queue() {
        SplittableRandom random = new SplittableRandom(1);
        long rise = 0;
        for (int i = 0; i < 200; i++) {
            exchange(1, random.nextInt(200, 400), 0);
            rise += mostQueued(1_000).rise() / 200;
        }

        assertThat(rise).isLessThan(40 * MILLISECOND);
    }

    @Test
    void nor_are_delays_that_vary_by_far_more_than_the_least_one() {
        SplittableRandom random = new SplittableRandom(1);
        exchange(1, 1, 0);
        int queued = 0;
        for (int i = 0; i < 200; i++) {
            exchange(1, random.nextInt(1, 1_500), 0);
            queued += mostQueued(10_000).standing() > 0 ? 1 : 0;
        }

        assertThat(queued).isLessThan(20);
    }

    @Test
    void a_member_with_a_longer_queue_than_asked_for_counts_only_if_all_have_one() {
        exchange(1, 1, 0);
        exchange(2, 1, 0);
        for (int i = 0; i < 8; i++) {
            exchange(1, 101, 0);
            exchange(2, 11, 0);
        }

        assertThat(mostQueued(1_000).standing()).isEqualTo(200 * MILLISECOND);
        assertThat(mostQueued(100).standing()).isEqualTo(20 * MILLISECOND);
        assertThat(mostQueued(10).standing()).isEqualTo(20 * MILLISECOND);
    }

    @Test
    void an_old_measure_and_an_echo_from_the_future_count_for_nothing() {
        exchange(1, 1, 0);
        now += 2_000 * MILLISECOND;
        own.received(1, new Timestamps(Timestamps.NONE, now + 1), now);

        assertThat(own.mostQueued(1_000 * MILLISECOND, Long.MAX_VALUE, now)).isEmpty();
    }

    @Test
    void most_batches_carry_no_time_and_fewer_still_while_all_is_well() {
        assertThat(own.toSend(1, 0)).isEqualTo(new Timestamps(0, Timestamps.NONE));
        assertThat(own.toSend(1, 499 * MILLISECOND)).isNull();

        own.watch(499 * MILLISECOND);

        assertThat(own.toSend(1, 499 * MILLISECOND)).isNotNull();
        assertThat(own.toSend(1, 518 * MILLISECOND)).isNull();
    }
}
