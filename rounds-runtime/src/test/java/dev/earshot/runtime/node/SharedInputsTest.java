package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Reply;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SharedInputsTest {
    private final Machines group = new Machines();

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

        assertThat(group.get(0).history(0).orElseThrow().lostFrom(1).first(0)).isOne();
        assertThat(group.get(0).results()).hasSize(64).isEqualTo(group.get(1).results());
        assertThat(offersOfTheNextSecond()).isZero();
    }

    private long offersOfTheNextSecond() {
        group.sent.clear();
        group.run(1000);
        return group.sent.stream()
                .flatMap(mail -> Machines.BLUEPRINT.wire().read(mail.frame(), (p, token) -> true).parts().stream())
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
