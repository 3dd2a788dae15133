package dev.earshot.runtime.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PaceReportsTest {
    private final PaceReports reports = new PaceReports(new RoundTrips(3));

    private void hear(int from, boolean isBounded) {
        reports.received(
                from, new PaceReport(new Timestamps(Timestamps.NONE, Timestamps.NONE), isBounded, List.of()), 0);
    }

    @Test
    void only_a_bounded_peer_is_told_what_has_begun_and_only_once() {
        hear(1, true);
        hear(2, false);
        reports.begun(7);
        reports.begun(1_000_000);

        assertThat(reports.toSend(1, 0).begun()).containsExactly(7L, 1_000_000L);
        assertThat(reports.toSend(2, 0).begun()).isEmpty();
        assertThat(reports.toSend(1, 1)).isNull();
    }

    @Test
    void it_is_told_with_the_next_batch_although_no_time_is_due() {
        hear(1, true);
        reports.toSend(1, 0);
        reports.begun(7);

        assertThat(reports.toSend(1, 1).begun()).containsExactly(7L);
    }

    @Test
    void it_is_told_nothing_once_its_bound_has_ended() {
        hear(1, true);
        reports.begun(7);
        hear(1, false);

        assertThat(reports.toSend(1, 0).begun()).isEmpty();
    }

    @Test
    void what_is_kept_for_a_peer_that_is_sent_nothing_has_a_limit() {
        hear(1, true);
        LongStream.range(0, 5_000).forEach(reports::begun);

        assertThat(reports.toSend(1, 0).begun()).hasSize(PaceReport.MOST_BEGUN);
    }

    @Test
    void a_report_says_whether_its_sender_is_bounded() {
        assertThat(reports.toSend(1, 0).isBounded()).isFalse();
        reports.setBounded(true);

        assertThat(reports.toSend(2, 0).isBounded()).isTrue();
    }
}
