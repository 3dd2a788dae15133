package dev.earshot.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.earshot.log.data.MembershipChange.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorRunTest {
    @Tag("medium")
    @Test
    void a_transfer_to_a_member_that_stays_behind_is_refused_with_the_reason() {
        List<String> trace = new ArrayList<>();

        new OperatorRun(16, trace::add).run();

        assertThat(trace)
                .anyMatch(
                        line -> line.matches(
                                ".* LEAD p2 at p\\d is answered: p2 has applied only \\d+ of \\d+ commands,"
                                        + " and the log would stand still until it has caught up; try again then, or choose another voter"));
    }

    @Tag("medium")
    @Test
    void a_change_that_waits_behind_the_removal_of_the_leader_is_not_put_off_twice() {
        List<String> trace = new ArrayList<>();

        new OperatorRun(0, trace::add).runWithQueuedChanges(Kind.LEARNER);

        assertThat(trace).anyMatch(line -> line.endsWith(" is answered: ") && line.contains("LEARNER p0 at"));
    }

    @Tag("medium")
    @Test
    void a_new_leader_does_not_put_off_a_change_that_the_last_one_has_decided() {
        assertThatNoException().isThrownBy(new OperatorRun(887_936, null)::run);
    }

    @Tag("medium")
    @Test
    void a_change_that_is_put_off_after_the_loss_of_the_leader_keeps_the_bound() {
        assertThatNoException().isThrownBy(new OperatorRun(5_000_842, null)::run);
    }

    @Tag("medium")
    @Test
    void changes_that_wait_behind_transfers_are_put_off_once() {
        assertThat(LongStream.range(0, 4))
                .allSatisfy(seed -> new OperatorRun(seed, null).runWithQueuedChanges(Kind.LEAD));
    }

    @Tag("medium")
    @Test
    void a_snapshot_arrives_although_each_of_its_pieces_takes_several_timeouts() {
        assertThatNoException().isThrownBy(() -> OperatorRun.runWithLargeSnapshot(0));
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(longs = {451_968, 535_936})
    void a_member_that_joins_over_a_slow_link_is_sent_one_snapshot(long seed) {
        List<String> trace = new ArrayList<>();

        new OperatorRun(seed, trace::add).runWithDisaster();

        assertThat(trace)
                .filteredOn(line -> line.contains("the log is re") || line.matches(".* -> p1 .*Piece\\[.*"))
                .extracting(line -> line.contains("the log is re"))
                .endsWith(true, false);
    }

    @Tag("heavy")
    @Test
    void commands_at_any_moment_keep_the_bound_on_requests() {
        assertThat(LongStream.range(0, 200)).allSatisfy(seed -> new OperatorRun(seed, null).run());
    }

    @Tag("heavy")
    @Test
    void a_restored_or_recovered_log_keeps_its_commands_and_that_bound() {
        assertThat(LongStream.range(0, 150)).allSatisfy(seed -> new OperatorRun(seed, null).runWithDisaster());
    }
}
