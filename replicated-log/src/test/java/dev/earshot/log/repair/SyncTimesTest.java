package dev.earshot.log.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyncTimesTest {
    private static final long MILLI = 1_000_000;

    private final List<String> notices = new ArrayList<>();
    private final SyncTimes times = new SyncTimes("p1", 1000 * MILLI, notices::add);
    private long now;

    private String after(long... syncs) {
        for (long millis : syncs) {
            times.requested(now);
            now += millis * MILLI;
            times.ended(false, now);
        }
        return times.warning(now);
    }

    @Test
    void three_slow_syncs_in_a_row_are_reported_once_and_so_is_their_end() {
        String slow =
                "p1 has a slow disk: a sync has taken 600 ms, and the timeout is 1000 ms; use a faster disk, or give all members a longer timeout";

        assertThat(after(12_000, 1, 600, 600)).isEmpty();
        assertThat(after(600, 600, 1)).isEqualTo(slow);
        assertThat(after(1, 1)).isEmpty();
        assertThat(notices).containsExactly(slow, "p1 has a fast disk again");
    }

    @Test
    void a_sync_that_does_not_end_is_reported() {
        times.requested(0);

        assertThat(times.warning(1000 * MILLI)).isEmpty();
        assertThat(times.warning(7000 * MILLI)).contains("7000 ms");
    }
}
