package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyCounting;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReplacedDiskTest {
    private final ScriptedGroup group = new ScriptedGroup();

    private void replaceDisk(int p) {
        group.loseJournal(p);
        group.start(p);
    }

    /** Returns how many milliseconds that took. */
    private int awaitReady(int p) {
        int millis = 0;
        for (; !group.get(p).status().isReady(); millis++) {
            assertThat(millis).isLessThan(60_000);
            group.run(1);
        }
        return millis;
    }

    private boolean has(ScriptedGroup.Mail mail, Class<? extends Frame.Part> kind) {
        return group.blueprint.wire().read(mail.frame(), (p, token) -> true).parts().stream()
                .anyMatch(kind::isInstance);
    }

    @Tag("medium")
    @Test
    void when_each_disk_is_replaced_booked_seats_keep_their_holders_and_free_ones_can_be_booked() {
        group.results = 2048;
        group.start(0, 1, 2);
        List<Long> seats =
                new ArrayList<>(LongStream.rangeClosed(1, 4000).boxed().toList());
        Collections.shuffle(seats, new Random(1));
        seats.subList(0, 600).forEach(seat -> group.decide(seat, 7));

        for (int p = 0; p < 3; p++) {
            replaceDisk(p);
            awaitReady(p);
            assertThat(group.get(p).results()).hasSize(600);
        }
        group.start(0, 1, 2);

        assertThat(seats.subList(0, 600)).allMatch(it -> group.decide(it, 8).equals(List.of(7, 7, 7)));
        assertThat(seats.subList(600, 900)).allMatch(it -> group.decide(it, 8).equals(List.of(8, 8, 8)));
        assertThat(group.lostAt(0)).hasToString("none");
    }

    private static final GroupDefinition<Bulky> BULKY = new GroupDefinition<>(
            "test",
            3,
            1,
            Protocol.of(Bulky::new, spec -> {
                spec.property("agreement", Consensus.agreement());
                spec.step("irrevocability", Consensus.irrevocability());
                spec.allowTelling();
            }),
            Integer.class,
            false);

    /** Where all have the same input, its result is that input, 70,000 times. */
    static final class Bulky extends RoundProcess<Integer, String> {
        int x;
        boolean decided;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Integer>() {
                @Override
                public void send(Outbox<Integer> out) {
                    out.broadcast(x);
                }

                @Override
                public void update(Mailbox<Integer> in) {
                    if (in.isMajority()) {
                        x = in.min();
                        decided = true;
                    }
                }
            });
        }

        @Override
        protected Optional<String> output() {
            return decided ? Optional.of(String.valueOf(x).repeat(70_000)) : Optional.empty();
        }
    }

    @Tag("medium")
    @Test
    void results_are_learned_although_a_page_of_them_exceeds_what_a_peer_is_sent_at_once() {
        group.blueprint = BULKY;
        group.results = 512;
        group.start(0, 1, 2);
        LongStream.rangeClosed(1, 260).forEach(instance -> group.decide(instance, 7));
        assertThat(group.get(1).results()).hasSize(260);

        replaceDisk(0);

        assertThat(awaitReady(0)).isLessThan(5_000);
        assertThat(group.get(0).results()).hasSize(260);
    }

    @Tag("medium")
    @Test
    void new_decisions_do_not_shorten_the_wait_for_a_barred_instance_that_a_peer_still_runs() {
        group.start(0, 1, 2);
        group.propose(1, 0, 1, 7);
        group.run(1000);
        replaceDisk(0);

        for (int instance = 100; instance < 400; instance++) {
            group.propose(1, 0, instance, 8);
            group.propose(2, 0, instance, 8);
            group.run(2);
        }
        group.run(2000);

        assertThat(group.get(0).status().isLearning()).isTrue();
        group.propose(2, 0, 1, 7);
        awaitReady(0);
        assertThat(group.get(0).results()).isNotEmpty();
    }

    @Tag("medium")
    @Test
    void a_member_that_was_down_fetches_short_pages_of_large_results_without_a_pause() {
        group.blueprint = BULKY;
        group.start(0, 1, 2);
        group.crash(2);
        LongStream.rangeClosed(1, 30).forEach(instance -> group.decide(instance, 7));
        group.run(40_000);

        group.start(2);
        group.run(1500);

        assertThat(group.get(2).results()).hasSize(30);
    }

    @Test
    void it_is_learning_until_every_peer_has_answered_and_takes_part_meanwhile() {
        group.start(0, 1, 2);
        group.decide(1, 7);
        group.lost = group.questionsOf(1).or(mail -> mail.from() == 2 && has(mail, CatchUpMessage.Answer.class));
        group.crash(1);
        group.decide(2, 7);
        group.start(1);

        replaceDisk(0);
        group.run(8000);

        assertThat(group.get(0).status().isLearning()).isTrue();
        assertThat(group.get(0).status().isReady()).isFalse();
        assertThat(group.decide(3, 8)).containsExactly(8, 8, 8);
        group.lost = mail -> false;
        awaitReady(0);
        assertThat(group.get(0).results()).hasSize(3);
        assertThat(group.get(0).status().cannotLearn()).isFalse();
        assertThat(group.notices)
                .contains("p0 has fetched the results that its peers retain for the instances that it skips");
    }

    @Test
    void a_proposal_in_a_barred_instance_gets_a_peers_result_before_the_member_has_caught_up() {
        group.start(0, 1, 2);
        group.decide(1, 7);
        group.lost = mail -> has(mail, CatchUpMessage.Question.class);
        group.loseJournal(0);
        group.crash(2);
        group.start(0);
        List<Reply> early = group.propose(0, 0, 1, 8);

        group.start(2);
        group.run(1000);

        assertThat(early).extracting(Reply::value).containsExactly(7);
    }

    @Test
    void an_old_instance_that_the_peers_decide_after_the_admission_is_awaited() {
        group.start(0, 1, 2);
        group.crash(0);
        group.lost = mail -> mail.from() + mail.to() == 3 && has(mail, Frame.Messages.class);
        group.propose(1, 0, 1, 7);
        group.propose(2, 0, 1, 7);
        group.run(15_000);

        replaceDisk(0);
        group.run(6000);
        assertThat(group.get(0).status().isLearning()).isTrue();
        group.lost = mail -> false;
        awaitReady(0);

        assertThat(group.get(0).results()).containsExactly(new Decision<>(0, 1, 7));
    }

    @Test
    void an_instance_that_is_never_decided_ends_the_learning_after_half_a_minute() {
        group.start(0, 1, 2);
        group.lost = mail -> has(mail, Frame.Messages.class);
        group.propose(1, 0, 1, 7);
        group.run(10);

        replaceDisk(0);

        assertThat(awaitReady(0)).isBetween(29_000, 32_000);
    }

    @Test
    void more_groups_learn_than_do_so_at_once() {
        group.blueprint =
                new GroupDefinition<>("test", 3, 20, Protocol.of(ToyLastVoting<Integer>::new), Integer.class, false);
        group.start(0, 1, 2);
        for (int g = 0; g < 20; g++) {
            group.decide(g, g + 1, 7);
        }

        replaceDisk(0);

        assertThat(awaitReady(0)).isLessThan(100);
        assertThat(group.get(0).results()).hasSize(20);
        assertThat(group.decide(5, 1, 8)).containsExactly(8, 8, 8);
    }

    @Test
    void results_that_are_not_told_are_not_learned_and_the_member_says_so() {
        group.blueprint = new GroupDefinition<>(
                "test", 3, 1, Protocol.of(() -> new ToyCounting(ToyCounting.Place.NOWHERE)), Integer.class, false);
        group.start(0, 1, 2);
        group.decide(1, 7);

        replaceDisk(0);
        awaitReady(0);

        assertThat(group.get(0).results()).isEmpty();
        assertThat(group.get(0).status().cannotLearn()).isTrue();
        assertThat(group.get(1).status().cannotLearn()).isFalse();
        assertThat(group.lostAt(0)).hasToString("up to 1");
        assertThat(group.decide(1, 8)).startsWith(Reply.Kind.ABSENT);
        assertThat(group.notices)
                .contains("p0 learns no results of the instances that it skips, since ToyCounting does not accept"
                        + " a result from a single peer");
    }
}
