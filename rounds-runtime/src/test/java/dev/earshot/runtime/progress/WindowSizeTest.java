package dev.earshot.runtime.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WindowSizeTest {
    private static final long MILLISECOND = 1_000_000;

    private final RoundTrips roundTrips = new RoundTrips(3);
    private final WindowSize size = new WindowSize(roundTrips);
    private long now;
    private int backlog = 1_000;

    @BeforeEach
    void there_was_an_outage() {
        size.noteFirstTimeout(100 * MILLISECOND);
        size.outageBegins(0, now);
    }

    private void measure(int peer, long millis) {
        for (int i = 0; i < 8; i++) {
            roundTrips.toSend(peer, now);
            roundTrips.received(peer, new Timestamps(Timestamps.NONE, now - millis * MILLISECOND), now);
        }
    }

    /** All instances with places are decided, in two round trips that take so many milliseconds for their number. */
    private void generations(int count, IntUnaryOperator roundTrip, Runnable others) {
        for (int i = 0; i < count; i++) {
            int places = size.places();
            long millis = roundTrip.applyAsInt(places);
            now += 2 * millis * MILLISECOND;
            measure(1, millis);
            others.run();
            for (int j = 0; j < places; j++) {
                size.stayed(2 * millis * MILLISECOND);
                size.decided(places, false, () -> places, backlog, now);
            }
        }
    }

    private void generations(int count, IntUnaryOperator roundTrip) {
        generations(count, roundTrip, () -> {});
    }

    @Test
    void it_settles_where_the_queue_takes_three_timeouts() {
        measure(1, 2);

        generations(20, places -> 2 + 10 * places);

        assertThat(size.places()).isBetween(29, 30);
    }

    @Test
    void timeouts_that_cannot_back_off_need_a_shorter_queue() {
        measure(1, 2);
        size.noteLargestTimeout(100 * MILLISECOND);

        generations(20, places -> 2 + places);

        assertThat(size.places()).isBetween(24, 25);
    }

    @Test
    void without_a_queue_it_grows_sixteenfold_however_slow_the_network_is() {
        generations(2, places -> 1_800);

        assertThat(size.places()).isEqualTo(2 * 16 * 16);
    }

    @Test
    void only_a_long_and_growing_queue_cuts_it_and_once_in_a_round_trip() {
        size.lift();
        measure(1, 600);
        assertThat(size.cutIfQueued(1_000, 2_000 * MILLISECOND, now)).isFalse();

        measure(1, 1_400);
        assertThat(size.cutIfQueued(1_000, 2_000 * MILLISECOND, now)).isFalse();

        measure(1, 1_800);

        assertThat(size.cutIfQueued(1_000, 2_000 * MILLISECOND, now)).isTrue();
        assertThat(size.places()).isEqualTo(500);
        assertThat(size.cutIfQueued(500, 2_000 * MILLISECOND, now + MILLISECOND))
                .isFalse();
    }

    @Test
    void a_member_that_others_outrun_keeps_its_places() {
        generations(1, places -> 2);
        measure(1, 1_000);

        size.decided(8, true, () -> 8, backlog, now);

        assertThat(size.places()).isEqualTo(8);
    }

    /** Runs generations for this long, while the backlog grows faster than instances are decided. */
    private void overloaded(int seconds, IntUnaryOperator roundTrip) {
        for (long end = now + seconds * 1_000L * MILLISECOND; now < end; ) {
            backlog += 3 * size.places();
            generations(1, roundTrip);
        }
    }

    @Test
    void a_queue_that_more_places_do_not_lengthen_is_a_longer_delay() {
        measure(1, 2);

        overloaded(9, places -> 600);
        assertThat(size.places()).isEqualTo(WindowSize.FEWEST);

        overloaded(5, places -> 600);
        assertThat(size.places()).isGreaterThan(30);
    }

    @Test
    void one_that_they_lengthen_is_real_and_is_tried_ever_more_seldom() {
        measure(1, 2);
        IntUnaryOperator queue = places -> 2 + 10 * places;
        int tried = 0;

        for (int second = 0; second < 600; second++) {
            overloaded(1, queue);
            assertThat(size.places()).isLessThanOrEqualTo(62);
            tried += size.places() > 40 ? 1 : 0;
        }

        assertThat(tried).isBetween(1, 20);
    }

    @Test
    void an_outage_leaves_the_places_that_made_no_queue_and_may_end_on_a_slower_network() {
        size.lift();
        measure(1, 2);

        size.outageBegins(50, now);
        assertThat(size.places()).isEqualTo(50);

        generations(1, places -> 600);
        assertThat(size.places()).isGreaterThan(200);
    }

    @Test
    void after_a_queue_it_leaves_the_fewest() {
        size.lift();
        measure(1, 2);
        measure(1, 200);

        size.outageBegins(50, now);

        assertThat(size.places()).isEqualTo(WindowSize.FEWEST);
    }

    @Test
    void a_laggard_holds_it_down_only_until_the_backlog_has_grown() {
        measure(2, 2);
        Runnable laggard = () -> measure(2, 60_000);

        generations(100, places -> 40, laggard);
        assertThat(size.places()).isEqualTo(WindowSize.FEWEST);

        backlog *= 2;
        generations(200, places -> 40 + places, laggard);
        assertThat(size.places()).isGreaterThan(200);
    }
}
