package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.InstanceState.Kind;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyCounting;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReadTest {
    private final ScriptedGroup group = new ScriptedGroup();

    ReadTest() {
        Protocol<ToyLastVoting<Integer>> claiming = Protocol.of(ToyLastVoting<Integer>::new)
                .withOwnClaims(spec -> {
                    spec.include(ScriptedGroup.BLUEPRINT.protocol.spec(), name -> true);
                    spec.decidesByMajority();
                });
        group.blueprint = new GroupDefinition<>("test", 3, 2, claiming, Integer.class, false);
    }

    private List<InstanceState> read(int p, int inGroup, long instance, int millis) {
        List<InstanceState> states = new ArrayList<>();
        group.get(p).begin();
        group.get(p).read(inGroup, instance, states::add);
        group.wake(p);
        group.run(millis);
        return states;
    }

    @Test
    void a_member_that_has_missed_a_decision_reads_it_from_a_peer_and_keeps_it() {
        group.start(0, 1, 2);
        group.crash(2);
        group.decide(1, 5, 7);
        group.run(30_000);
        group.start(2);

        assertThat(read(2, 1, 5, 5)).containsExactly(InstanceState.decided(7));
        group.start(2);
        assertThat(group.get(2).results()).containsExactly(new Decision<>(1, 5, 7));
    }

    @Test
    void a_read_starts_nothing_even_where_members_join_and_share() {
        group.joining = instance -> 9;
        group.sharesInputs = true;
        group.start(0, 1, 2);

        assertThat(read(0, 0, 1, 5)).containsExactly(InstanceState.of(Kind.UNUSED));
        group.run(2000);

        assertThat(group.get(1).status().highest()).isZero();
        assertThat(group.decide(1, 7)).containsExactly(7, 7, 7);
    }

    @Test
    void a_decision_that_the_peers_have_forgotten_is_gone_and_not_unused() {
        group.start(0, 1, 2);
        group.crash(2);
        group.run(3000);
        LongStream.rangeClosed(1, 80).forEach(i -> group.decide(i, 7));
        group.run(30_000);
        group.start(2);

        assertThat(read(2, 0, 1, 5)).containsExactly(InstanceState.of(Kind.GONE));
    }

    @Test
    void a_lost_question_is_repeated_and_a_peer_behind_a_cut_link_is_awaited_for_two_seconds() {
        group.start(0, 1, 2);
        group.lost = mail -> true;
        List<InstanceState> repeated = read(0, 0, 1, 5);
        group.lost = mail -> false;
        group.run(600);
        assertThat(repeated).hasSize(1);

        group.lost = mail -> mail.from() + mail.to() == 1;
        List<InstanceState> cut = read(0, 0, 1, 1900);
        assertThat(cut).isEmpty();
        group.run(700);
        assertThat(cut).containsExactly(InstanceState.of(Kind.UNUSED));
    }

    @Test
    void a_read_waits_for_the_admission() {
        group.start(0, 1, 2);
        group.decide(1, 7);
        group.crash(1);
        group.loseJournal(0);
        group.start(0);
        List<InstanceState> early = read(0, 0, 1, 3000);
        assertThat(early).isEmpty();

        group.start(1);
        group.run(1000);

        assertThat(early).containsExactly(InstanceState.decided(7));
    }

    private void startWithoutTelling() {
        group.blueprint = new GroupDefinition<>(
                "test", 3, 1, Protocol.of(() -> new ToyCounting(ToyCounting.Place.NOWHERE)), Integer.class, false);
        group.start(0, 1, 2);
    }

    @Test
    void where_results_are_not_told_a_read_fails_if_only_a_peer_has_one() {
        startWithoutTelling();
        group.propose(0, 0, 1, 7);
        group.run(3000);

        assertThat(read(0, 0, 1, 0)).extracting(InstanceState::kind).containsExactly(Kind.DECIDED);
        assertThat(read(1, 0, 1, 5)).containsExactly(InstanceState.of(Kind.GONE));
        assertThat(read(1, 0, 2, 5)).containsExactly(InstanceState.of(Kind.UNUSED));
    }

    @Test
    void where_results_are_not_told_a_silent_peer_is_awaited_unless_another_has_one() {
        startWithoutTelling();
        group.propose(0, 0, 1, 7);
        group.crash(2);
        group.run(3000);

        assertThat(read(1, 0, 1, 5)).containsExactly(InstanceState.of(Kind.GONE));
        assertThat(read(1, 0, 2, 2600)).containsExactly(InstanceState.of(Kind.UNANSWERED));
    }

    @Test
    void where_results_are_not_told_a_proposal_in_a_barred_instance_waits_for_no_peer() {
        startWithoutTelling();
        group.decide(1, 7);
        group.loseJournal(2);
        group.start(2);
        group.run(1000);
        group.lost = mail -> true;

        assertThat(group.propose(2, 0, 1, 8)).extracting(Reply::kind).containsExactly(Reply.Kind.ABSENT);
    }

    @Test
    void a_member_whose_rules_forbid_telling_takes_no_result_from_peers_that_tell() {
        decideWithoutP2();
        group.policy = RuleSet.PLAIN.over(group.policy);
        group.start(2);

        assertThat(read(2, 0, 1, 5)).containsExactly(InstanceState.of(Kind.GONE));
        assertThat(group.get(2).results()).isEmpty();
    }

    private void decideWithoutP2() {
        group.start(0, 1, 2);
        group.crash(2);
        group.decide(1, 7);
        group.run(30_000);
        group.lost = group.questionsOf(2);
        group.start(2);
        group.lost = mail -> false;
    }

    @Test
    void silence_is_not_taken_for_no_decision() {
        decideWithoutP2();
        group.lost = mail -> mail.to() == 2;

        assertThat(read(2, 0, 1, 2600)).containsExactly(InstanceState.of(Kind.UNANSWERED));
    }

    @Test
    void a_read_waits_for_suspected_peers_whose_answers_it_needs() {
        decideWithoutP2();
        group.lost = mail -> true;
        group.run(1500);
        List<InstanceState> states = read(2, 0, 1, 500);

        group.lost = mail -> false;
        group.run(1000);

        assertThat(states).containsExactly(InstanceState.decided(7));
    }

    @Test
    void beside_a_silent_peer_a_read_is_empty_only_if_a_majority_has_not_started_the_instance() {
        group.start(0, 1, 2);
        group.propose(1, 0, 2, 7);
        assertThat(read(0, 0, 2, 5)).containsExactly(InstanceState.of(Kind.UNUSED));

        group.crash(2);
        group.run(3000);

        assertThat(read(0, 0, 1, 5)).containsExactly(InstanceState.of(Kind.UNUSED));
        assertThat(read(0, 0, 2, 2600)).containsExactly(InstanceState.of(Kind.UNANSWERED));
    }

    /** All take the input of p0, which needs nobody for that. */
    static final class Dictated extends RoundProcess<Integer, Integer> {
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
                    if (in.has(Pid.of(0))) {
                        x = in.from(Pid.of(0));
                        decided = true;
                    }
                }
            });
        }

        @Override
        protected Optional<Integer> output() {
            return decided ? Optional.of(x) : Optional.empty();
        }
    }

    @Test
    void where_a_minority_can_decide_all_peers_must_answer() {
        Protocol<Dictated> protocol = Protocol.of(Dictated::new, spec -> {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.allowTelling();
        });
        group.blueprint = new GroupDefinition<>("test", 3, 1, protocol, Integer.class, false);
        group.start(0, 1, 2);
        List<Reply> alone = group.propose(0, 0, 1, 7);
        group.run(500);
        group.crash(0);
        group.run(3000);

        assertThat(alone).extracting(Reply::value).containsExactly(7);
        assertThat(read(1, 0, 1, 2600)).containsExactly(InstanceState.of(Kind.UNANSWERED));
    }

    @Test
    void a_barred_instance_is_not_called_lost_while_peers_are_silent() {
        group.start(0, 1, 2);
        group.decide(1, 7);
        group.loseJournal(2);
        group.lost = mail -> mail.to() == 2 && group.get(2).status().admitted();
        group.start(2);

        List<Reply> replies = group.propose(2, 0, 1, 8);

        assertThat(read(2, 0, 1, 2600)).containsExactly(InstanceState.of(Kind.UNANSWERED));
        assertThat(replies).containsExactly(Reply.unanswered(0, 1));
        group.lost = mail -> false;
        assertThat(group.decide(1, 8)).containsExactly(7, 7, 7);
    }

    @Test
    void a_read_in_the_first_turn_after_a_restart_gives_the_reported_result() {
        group.blueprint =
                new GroupDefinition<>("test", 3, 1, Protocol.of(Dictated::new, spec -> {}), Integer.class, false);
        group.start(0, 1, 2);
        group.decide(1, 7);

        group.open(0);

        assertThat(read(0, 0, 1, 1)).containsExactly(InstanceState.decided(7));
    }
}
