package dev.earshot.runtime.node;

import static dev.earshot.runtime.wire.Wire.LAST_INSTANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.wire.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class NodeMachineTest {
    private final ScriptedGroup group = new ScriptedGroup();

    private static List<String> framesOfARun() {
        ScriptedGroup group = new ScriptedGroup();
        group.start(0, 1, 2);
        group.decide(1, 7);
        group.start(1);
        group.decide(1, 1, 8);
        return group.sent.stream().map(mail -> Arrays.toString(mail.frame())).toList();
    }

    @Test
    void a_peer_that_is_silent_or_deaf_gets_a_bounded_number_of_bytes_until_it_is_back() {
        for (boolean speaks : new boolean[] {false, true}) {
            ScriptedGroup three = new ScriptedGroup();
            three.start(0, 1, 2);
            three.lost = mail -> mail.to() == 2 || (mail.from() == 2 && !speaks);
            three.run(3000);
            var input = ScriptedGroup.BLUEPRINT.wire().input(2, 0, LAST_INSTANCE, Integer.MAX_VALUE);
            for (int burst = 0; burst < 4; burst++) {
                LongStream.range(0, 300_000).forEach(i -> three.get(0).request(input, reply -> {}));
                three.run(500);
            }

            assertThat(three.sent.stream().mapToInt(mail -> mail.frame().length).sum())
                    .isBetween(16 << 20, 17 << 20);
            assertThat(three.get(0).status().dropped()).isPositive();
            three.lost = mail -> false;
            three.run(2000);
            three.crash(1);
            assertThat(three.decide(1, 7)).containsExactly(7, 7);
        }
    }

    @Test
    void the_same_seed_gives_the_same_frames() {
        assertThat(framesOfARun()).hasSizeGreaterThan(20).isEqualTo(framesOfARun());
    }

    @Test
    void stray_numbers_of_any_group_bar_a_new_process_from_those_alone_and_leave_room_to_go_on() {
        group.start(0, 1, 2);
        group.decide(1, 7);
        group.decide(1, LAST_INSTANCE, 7);
        group.get(0).request(ScriptedGroup.BLUEPRINT.wire().input(1, 0, LAST_INSTANCE - 9, 7), reply -> {});
        group.decide(2, 7);
        group.start(0, 1);
        assertThat(group.get(1).status().highest()).isEqualTo(2);

        for (int p = 2; p >= 0; p--) {
            group.loseJournal(p);
            group.start(p);
            assertThat(group.decide(5 - p, 8)).containsExactly(8, 8, 8);
        }

        assertThat(group.get(0).isBarred(1, LAST_INSTANCE)).isTrue();
        assertThat(group.decide(1, LAST_INSTANCE, 9)).containsExactly(7, 7, 7);
        assertThat(group.notices)
                .contains("p2 is admitted as a new process: it takes no part in instances up to 2,"
                        + " 4611686018427387895, 4611686018427387904, in which it may have voted");
    }

    @Test
    void timestamps_serve_as_numbers_also_after_a_stray_one_and_a_lost_journal() {
        long epoch = 1_700_000_000_000_000_000L;
        group.start(0, 1, 2);
        group.decide(2 * epoch, 7);
        LongStream.range(0, 80).forEach(i -> group.decide(epoch + (i << 30), 7));

        group.loseJournal(2);
        group.start(2);

        assertThat(LongStream.range(0, 80)).allMatch(i -> group.get(2).isBarred(0, epoch + (i << 30)));
        assertThat(group.decide(epoch + (80L << 30), 8)).containsExactly(8, 8, 8);
    }

    @Test
    void a_number_for_which_joining_throws_stops_nobody() {
        group.joining = Math::toIntExact;
        group.start(0, 1, 2);
        group.propose(1, 0, LAST_INSTANCE, 7);
        group.run(10);

        List<Reply> later = group.propose(1, 0, 5, 5);
        group.run(10);

        assertThat(later).extracting(Reply::value).containsExactly(5);
        assertThat(group.notices)
                .contains("p0 does not join instance 4611686018427387904, since joining(…) gives no input:"
                        + " java.lang.ArithmeticException: integer overflow");
    }

    @Test
    void members_that_are_full_of_different_instances_meet_in_the_lowest() {
        group.mostInstances = 1;
        group.start(0, 1, 2);
        group.crash(2);
        List<Reply> lowest = group.propose(0, 0, 1, 7);
        group.propose(1, 0, 2, 7);

        group.propose(1, 0, 1, 7);
        group.run(1000);

        assertThat(lowest).extracting(Reply::value).containsExactly(7);
    }

    @Test
    void a_full_reserve_adds_a_place_for_a_lower_instance_and_gives_up_none() {
        group.mostInstances = 1;
        group.start(0, 1, 2);
        group.crash(2);
        group.propose(0, 0, 1, 7);
        List<Reply> highest = group.propose(1, 0, 3, 7);
        group.propose(1, 0, 2, 7);
        group.run(2100);

        assertThat(group.decide(1, 7)).containsExactly(7, 7);

        assertThat(group.decide(3, 7)).containsExactly(7, 7);
        assertThat(highest).extracting(Reply::value).containsExactly(7);
    }

    @Test
    void instances_stop_waiting_for_a_process_after_a_second_of_silence() {
        group.start(0, 1, 2);
        group.crash(0);
        assertThat(group.decide(1, 7)).containsExactly(7, 7);
        group.run(30);
        assertThat(group.get(1).status().live())
                .as("instances that linger for p0")
                .isOne();

        group.run(1250);

        assertThat(group.decide(2, 7)).containsExactly(7, 7);
        group.run(30);
        assertThat(group.get(1).status().live()).isZero();
        assertThat(group.get(1).context().closedOnSuspicion()).isPositive();
    }

    @Test
    void a_process_that_another_still_hears_is_waited_for() {
        group.start(0, 1, 2);
        group.lost = mail -> mail.from() == 0 && mail.to() == 1;
        group.run(1500);

        assertThat(group.decide(1, 7)).containsExactly(7, 7, 7);
        group.run(30);

        assertThat(group.get(1).context().closedOnSuspicion()).isZero();
    }

    @Test
    void after_a_long_partition_the_waiting_instances_decide_within_a_second() {
        group.start(0, 1, 2);
        group.lost = mail -> true;
        group.start(1);
        List<List<Reply>> waiting = List.of(group.propose(0, 0, 1, 7), group.propose(1, 0, 1, 7));
        group.run(10_000);

        group.lost = mail -> false;
        group.run(1000);

        assertThat(waiting)
                .allSatisfy(it -> assertThat(it).extracting(Reply::value).containsExactly(7));
    }

    @Test
    void a_proposal_out_of_range_is_told_which_number_is_wrong() {
        assertThatThrownBy(() -> ScriptedGroup.BLUEPRINT.wire().input(0, 0, 0, 7))
                .hasMessage("cannot propose in instance 0; choose an instance number from 1 to 2^62");
        assertThatThrownBy(() -> ScriptedGroup.BLUEPRINT.wire().input(0, 2, 1, 7))
                .hasMessage("cannot propose in group 2; the setting groups is 2, and groups are numbered from 0");
    }
}
