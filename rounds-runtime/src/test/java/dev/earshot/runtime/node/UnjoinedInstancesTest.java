package dev.earshot.runtime.node;

import static dev.earshot.runtime.wire.Reply.Kind.ABSENT;
import static dev.earshot.runtime.wire.Reply.Kind.BUSY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnjoinedInstancesTest {
    private final ScriptedGroup group = new ScriptedGroup();

    UnjoinedInstancesTest() {
        group.mostInstances = 2;
    }

    private List<Reply> fill(int p) {
        group.propose(p, 0, 2, 7);
        return group.propose(p, 0, 1, 7);
    }

    @Test
    void lone_proposals_of_a_full_member_give_way_after_ten_seconds_and_it_never_votes_in_them_again() {
        group.start(0, 1, 2);
        List<Reply> lone = fill(0);
        group.run(9900);
        assertThat(group.propose(0, 0, 3, 8)).extracting(Reply::kind).containsExactly(BUSY);

        group.run(1500);

        assertThat(lone).extracting(Reply::kind).containsExactly(ABSENT);
        assertThat(group.decide(3, 8)).containsExactly(8, 8, 8);
        group.start(0);
        // the others decide without it
        assertThat(group.decide(1, 8)).containsExactly(ABSENT, 8, 8);
    }

    @Test
    void a_member_with_room_keeps_them() {
        group.start(0, 1, 2);
        group.propose(0, 0, 1, 7);

        group.run(40_000);

        assertThat(group.get(0).status().undecided()).isOne();
    }

    @Test
    void the_time_without_a_majority_does_not_count() {
        group.start(0, 1, 2);
        group.lost = mail -> true;
        List<Reply> lone = fill(0);
        group.run(30_000);
        group.lost = mail -> false;
        group.run(9000);
        assertThat(lone).isEmpty();

        group.run(3000);

        assertThat(lone).extracting(Reply::kind).containsExactly(ABSENT);
    }

    @Test
    void nor_does_the_time_in_which_a_backlog_is_decided() {
        group.mostInstances = 1;
        group.start(0, 1, 2);
        group.lost = mail -> true;
        group.propose(0, 0, 2, 7);
        List<Reply> lone = group.propose(0, 0, 1, 7);
        group.run(12_000);
        group.lost = mail -> false;
        group.run(5000);
        group.propose(1, 0, 2, 7);

        group.run(9000);

        assertThat(group.get(0).results()).hasSize(1);
        assertThat(lone).isEmpty();
    }

    @Test
    void an_instance_that_a_majority_has_waits_longer_for_the_one_that_it_needs() {
        group.blueprint = new GroupDefinition<>("test", 3, 1, Protocol.of(ToyOneThirdRule::new), Integer.class, false);
        group.start(0, 1, 2);
        fill(1);
        List<Reply> stuck = fill(0);
        group.run(29_000);
        assertThat(stuck).isEmpty();

        group.run(6000);

        assertThat(stuck).extracting(Reply::kind).containsExactly(ABSENT);
    }
}
