package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SharedInputsTest {
    private final ScriptedGroup group = new ScriptedGroup();

    SharedInputsTest() {
        group.sharesInputs = true;
        group.start(0, 1, 2);
    }

    @Test
    void a_lone_proposal_is_decided_at_any_member_before_a_timeout() {
        for (int p = 0; p < 3; p++) {
            var replies = group.propose(p, 0, p + 1, 70 + p);
            group.run(10);

            assertThat(replies).extracting(Reply::value).containsExactly(70 + p);
        }
    }

    @Test
    void rivals_decide_one_of_their_proposals() {
        var first = group.propose(1, 0, 1, 7);
        var second = group.propose(2, 0, 1, 8);
        group.run(10);

        assertThat(first.get(0).value()).isIn(7, 8).isEqualTo(second.get(0).value());
    }

    @Test
    void a_member_passes_on_the_input_of_a_proposer_that_has_crashed() {
        group.lost = mail -> mail.from() == 2 && mail.to() == 0;
        group.propose(2, 0, 1, 7);
        group.run(1);
        group.crash(2);
        group.run(5000);

        assertThat(group.get(0).results()).containsExactly(new Decision<>(0, 1, 7));
    }

    @Test
    void a_lost_offer_is_repeated_also_for_a_proposal_after_a_restart() {
        group.lost = mail -> true;
        group.propose(1, 0, 1, 7);
        group.run(10);
        group.start(1);
        var replies = group.propose(1, 0, 1, 7);
        group.run(10);
        group.lost = mail -> false;
        group.run(5000);

        assertThat(replies).extracting(Reply::value).containsExactly(7);
    }

    private void decideWithoutP0(int instances) {
        group.crash(0);
        group.run(3000);
        for (int i = 1; i <= instances; i++) {
            group.propose(1, 0, i, i);
            group.run(20);
        }
        group.run(20_000);
        group.start(0);
        group.run(40_000);
    }

    @Test
    void a_member_that_was_away_learns_what_it_has_missed() {
        decideWithoutP0(50);

        assertThat(group.get(0).results()).hasSize(50).isEqualTo(group.get(1).results());
    }

    @Test
    void a_member_that_was_away_too_long_learns_where_its_gap_begins_and_the_offers_end() {
        decideWithoutP0(200);

        assertThat(group.lostAt(0)).hasToString("up to 136");
        assertThat(group.get(0).results()).hasSize(64).isEqualTo(group.get(1).results());
        assertThat(offersOfTheNextSecond()).isZero();
    }

    @Test
    void a_member_that_was_away_learns_from_peers_that_have_restarted() {
        group.crash(0);
        group.run(3000);
        // the restarts come before, at and after the decisions
        for (int i = 1; i <= 20; i++) {
            group.propose(1, 0, i, i);
            group.run(22 - i);
            group.start(1, 2);
            group.run(5000);
        }
        group.start(0);
        group.run(10_000);

        assertThat(group.get(0).results()).hasSize(20).isEqualTo(group.get(1).results());
        assertThat(offersOfTheNextSecond()).isZero();
    }

    private void decide2000WithRoomForAll(int... up) {
        group.results = 4096;
        group.mostInstances = 2048;
        group.start(0, 1, 2);
        group.crash(0, 1, 2);
        group.start(up);
        group.run(3000);
        for (int i = 1; i <= 2000; i++) {
            group.propose(1, 0, i, i);
        }
        group.run(5000);
    }

    @Test
    void a_restart_offers_nothing_to_peers_that_have_all() {
        decide2000WithRoomForAll(0, 1, 2);
        // the next sync stores that they have ended
        group.decide(2001, 7);
        group.start(1);

        assertThat(offersOfTheNextSecond()).isZero();
    }

    @Test
    void a_lost_offer_does_not_wait_until_a_peer_has_caught_up() {
        decide2000WithRoomForAll(1, 2);
        group.crash(2);
        group.lost = mail -> true;
        var replies = group.propose(1, 0, 2001, 7);
        group.run(1);
        group.lost = mail -> false;
        group.start(0);
        group.run(1500);

        assertThat(replies).extracting(Reply::value).containsExactly(7);
    }

    private void fillP1AndRestartIt() {
        for (int i = 1; i <= group.mostInstances; i++) {
            group.propose(1, 0, i, i);
        }
        group.run(2);
        group.lost = mail -> true;
        group.start(1);
    }

    @Test
    void proposals_whose_inputs_a_crash_has_lost_give_way_to_new_ones() {
        group.lost = mail -> true;
        fillP1AndRestartIt();
        group.lost = mail -> false;
        group.run(30_000);
        group.propose(1, 0, 100, 7);
        group.run(1000);
        var replies = group.propose(1, 0, 100, 7);
        group.run(1000);

        assertThat(replies).extracting(Reply::value).containsExactly(7);
    }

    @Test
    void resumed_instances_give_way_when_the_only_peer_that_had_them_is_gone() {
        group.crash(0);
        fillP1AndRestartIt();
        group.start(2);
        group.lost = mail -> mail.from() == 1 && mail.frame()[0] != Wire.VERSION;
        group.run(5000);
        group.crash(2);
        group.lost = mail -> false;
        group.start(0);
        group.run(30_000);
        group.propose(1, 0, 100, 7);
        group.run(1000);
        var replies = group.propose(1, 0, 100, 7);
        group.run(1000);

        assertThat(replies).extracting(Reply::value).containsExactly(7);
    }

    @Test
    void resumed_instances_that_the_others_have_do_not_give_way() {
        fillP1AndRestartIt();
        for (int tries = 0; tries < 400; tries++) {
            boolean cut = tries < 300;
            group.lost = mail -> cut;
            group.propose(1, 0, 100, 7);
            group.run(100);
        }

        assertThat(group.get(1).results()).hasSize(group.mostInstances + 1);
    }

    @Test
    void members_that_clients_keep_full_still_decide_each_others_proposals() {
        group.mostInstances = 16;
        group.start(0, 1, 2);
        List<List<Reply>> accepted = new ArrayList<>();
        int[] next = {1, 1_000_001, 2_000_001};
        for (int millis = 0; millis < 5000; millis++) {
            for (int p = 0; p < 3; p++) {
                for (var it = group.propose(p, 0, next[p], 7); it.isEmpty(); it = group.propose(p, 0, ++next[p], 7)) {
                    accepted.add(it);
                }
            }
            group.run(1);
        }

        assertThat(accepted.subList(0, 3 * 16)).noneMatch(List::isEmpty);
    }

    private long offersOfTheNextSecond() {
        group.sent.clear();
        group.run(1000);
        return group.sent.stream()
                .flatMap(mail -> ScriptedGroup.BLUEPRINT.wire().read(mail.frame(), (p, token) -> true).parts().stream())
                .filter(Frame.Input.class::isInstance)
                .count();
    }

    @Test
    void under_loss_and_restarts_all_decide_one_proposal_and_the_offers_end() {
        var random = new SplittableRandom(1);
        for (int i = 1; i <= 60; i++) {
            group.lost = mail -> random.nextInt(5) < 2;
            group.propose(i % 3, 0, i, 7);
            group.propose(random.nextInt(3), 0, i, 8);
            group.run(random.nextInt(600));
            group.start((i + 1) % 3);
            group.run(random.nextInt(3000));
            group.lost = mail -> false;
            group.run(8000);

            assertThat(group.get(0).results())
                    .hasSize(i)
                    .isEqualTo(group.get(1).results())
                    .isEqualTo(group.get(2).results())
                    .extracting(Decision::value)
                    .isSubsetOf(7, 8);
            assertThat(offersOfTheNextSecond()).isZero();
        }
    }
}
