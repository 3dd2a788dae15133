package dev.earshot.runtime.progress;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PeerDecisionTallyTest {
    @Test
    void a_result_is_believed_from_one_process_more_than_may_lie() {
        PeerDecisionTally reports = new PeerDecisionTally(1);

        assertThat(reports.confirm(0, "forged")).isFalse();
        assertThat(reports.confirm(0, "forged")).as("the same sender again").isFalse();
        assertThat(reports.confirm(1, "true")).isFalse();
        assertThat(reports.confirm(2, "true")).isTrue();
    }
}
