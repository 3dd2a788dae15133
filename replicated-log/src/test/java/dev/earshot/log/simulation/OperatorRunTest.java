package dev.earshot.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

        new OperatorRun(138_368, trace::add).run();

        assertThat(trace).anyMatch(line -> line.contains("LEARNER p2 at p2 is answered: taking the vote of p2"));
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
