package dev.earshot.log.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.protocol.SlotPaxos;
import dev.earshot.log.replay.Recording.Count;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Slots of three processes that are written step by step, at the edges of what the replay accepts. */
class SlotReplayTest {
    private static final Protocol<SlotPaxos<LogBatch>> PAXOS = Protocol.of(SlotPaxos<LogBatch>::new);
    private static final SlotProtocol STANDARD = SlotProtocol.standard();
    private static final LogBatch A = new LogBatch(1, 1, "a", List.of());
    private static final LogBatch B = new LogBatch(2, 2, "b", List.of());
    private static final LogBatch IDLE = LogBatch.takeover("idle");

    private final Recording recording = new Recording();

    /** A process between two crashes. */
    private final class Life {
        final int self;
        final SlotObserver observer;
        final ProcessHost<SlotPaxos<LogBatch>> host;
        final List<@Nullable Object[]> states = new ArrayList<>();

        Life(int self) {
            this.self = self;
            observer = recording.observer("m" + self);
            host = host(self);
        }

        Life start(LogBatch first) {
            Object input = new SlotPaxos.Input<>(first, IDLE);
            host.init(input);
            states.add(STANDARD.state(host));
            observer.started("log", 1, 3, self, input);
            return this;
        }

        Life resume(int round) {
            Life next = new Life(self);
            next.states.addAll(states.subList(0, round + 1));
            next.moveTo(round, next.host);
            observer.resumed("log", 1, self, round);
            return next;
        }

        void moveTo(int round, ProcessHost<SlotPaxos<LogBatch>> copy) {
            PAXOS.fields().restore(copy.process(), states.get(round));
            copy.moveTo(round);
        }

        Life hears(Life... senders) {
            return hearsOfRound(host.round(), senders);
        }

        Life hearsOfRound(int sentIn, Life... senders) {
            Mailbox.Incoming<Object> inbox = new Mailbox.Incoming<>(3);
            for (Life sender : senders) {
                ProcessHost<SlotPaxos<LogBatch>> then = host(sender.self);
                sender.moveTo(sentIn, then);
                Outbox.Outgoing<Object> outbox = new Outbox.Outgoing<>(3);
                then.send(outbox);
                inbox.put(sender.self, outbox.to(self));
            }
            int round = host.round();
            host.update(inbox.mailbox());
            states.add(STANDARD.state(host));
            observer.closed("log", 1, self, round, inbox.heard(), STANDARD.state(host));
            return this;
        }

        Life skipTo(int round) {
            while (host.round() < round) {
                hears();
            }
            return this;
        }

        void applies(LogBatch value, boolean own) {
            observer.committed("log", 1, value, own);
        }
    }

    private static ProcessHost<SlotPaxos<LogBatch>> host(int self) {
        return PAXOS.host(3, Pid.of(self), ProcessHost.Coordinators.rotating(3), ProcessHost.Coins.none());
    }

    private Life proposes(LogBatch value) {
        Life leader = new Life(0).start(value).hears();
        return leader.hears(leader);
    }

    private Life accepts(int self, Life leader) {
        return new Life(self).start(IDLE).hears().hears(leader).hears();
    }

    private Map<Count, Long> replay() {
        Map<Count, Long> counts = new EnumMap<>(Count.class);
        recording.replay(STANDARD, counts);
        return counts;
    }

    private void isRefused(String why) {
        assertThatThrownBy(this::replay).isInstanceOf(Mismatch.class).hasMessage("slot 1 of log: " + why);
    }

    @Test
    void a_slot_without_faults_replays_although_one_process_never_began() {
        Life leader = proposes(A);
        Life follower = accepts(1, leader);
        leader.hears(leader, follower).applies(A, true);
        follower.hears(leader).applies(A, true);
        new Life(2).applies(A, false);

        assertThat(replay()).containsEntry(Count.STATES, 7L).containsEntry(Count.APPLIED, 1L);
    }

    @Test
    void a_value_that_is_applied_before_it_is_decided_is_caught() {
        accepts(1, proposes(A)).applies(A, false);

        isRefused("member m1 applied a@1#1, but the run decides []");
    }

    @Test
    void a_decision_that_is_only_anothers_is_not_ones_own() {
        Life leader = proposes(A);
        Life follower = accepts(1, leader);
        leader.hears(leader, follower);
        follower.applies(A, true);

        isRefused("process 1 (member m1) applied a@1#1 as its decision, which in the run is Optional.empty");
    }

    @Test
    void a_message_that_is_counted_in_another_round_is_caught() {
        Life leader = proposes(A);
        new Life(1).start(IDLE).skipTo(13).hearsOfRound(1, leader);

        isRefused("process 1 (member m1) heard process 0 in round 13, which never gets there");
    }

    @Test
    void a_vote_that_was_counted_and_forgotten_is_caught() {
        Life leader = proposes(A);
        leader.hears(leader, accepts(1, leader));
        new Life(1).start(IDLE).skipTo(4);

        isRefused("process 0 (member m0) heard process 1 in round 2, which sends it nothing there");
    }

    @Test
    void a_vote_that_nobody_counted_may_be_forgotten() {
        accepts(1, proposes(A));
        new Life(1).start(IDLE).skipTo(4);

        assertThat(replay()).containsEntry(Count.UNDONE_STEPS, 3L);
    }

    @Test
    void a_proposal_may_escape_from_a_leader_that_then_skips_the_first_phase() {
        accepts(1, proposes(A));
        new Life(0).start(IDLE).skipTo(4);

        assertThat(replay()).containsEntry(Count.ESCAPED_PROPOSALS, 1L);
    }

    @Test
    void a_proposal_may_not_escape_from_a_leader_that_proposes_again() {
        accepts(1, proposes(A));
        proposes(B);

        isRefused("process 1 (member m1) had accepted = Optional[a@1#1] after round 1, and has Optional[b@2#2] in the"
                + " run");
    }

    @Test
    void two_proposals_may_not_escape() {
        accepts(1, proposes(A));
        accepts(2, proposes(B));
        new Life(0).start(IDLE).skipTo(4);

        isRefused("process 1 (member m1) had accepted = Optional[a@1#1] after round 1, and has Optional[b@2#2] in the"
                + " run");
    }

    @Test
    void a_decision_may_be_forgotten_after_it_was_announced() {
        Life leader = proposes(A);
        Life follower = accepts(1, leader);
        leader.hears(leader, follower).applies(A, true);
        follower.hears(leader).applies(A, true);
        leader.resume(2).skipTo(8);
        follower.resume(3).skipTo(8);

        assertThat(replay()).containsEntry(Count.FORGOTTEN_DECISIONS, 2L);
    }

    @Test
    void a_decision_may_not_be_forgotten_with_the_vote_that_it_counted() {
        Life leader = proposes(A);
        Life follower = accepts(1, leader);
        follower.hears(leader.hears(leader, follower));
        leader.resume(1).skipTo(4);

        isRefused("process 1 (member m1) heard process 0 in round 3, which sends it nothing there");
    }

    @Test
    void a_process_that_forgot_its_decision_may_forget_nothing_else() {
        Life leader = proposes(A);
        leader.hears(leader, accepts(1, leader));
        leader.states.set(2, leader.states.get(0));
        leader.resume(2).skipTo(4);

        isRefused("process 0 (member m0) had first = Optional[a@1#1] after round 2, and has Optional.empty in the run");
    }

    @Test
    void a_state_that_was_read_from_the_disk_may_not_be_lost_later() {
        proposes(A).resume(2);
        new Life(0).start(IDLE);

        isRefused("process 0 (member m0) starts again, but had round 2 on disk");
    }

    @Test
    void two_members_may_not_be_one_process() {
        proposes(A);
        recording.observer("m1").started("log", 1, 3, 0, new SlotPaxos.Input<>(B, B));

        isRefused("member m1 acts as process 0, but these have started: [process 0 (member m0)]");
    }

    @Test
    void members_may_not_differ_in_the_number_of_processes() {
        proposes(A);
        recording.observer("m1").started("log", 1, 4, 1, new SlotPaxos.Input<>(B, B));

        isRefused("member m1 counts 4 processes, and another 3");
    }

    @Test
    void a_round_may_not_be_left_out() {
        Life leader = proposes(A);
        leader.observer.closed("log", 1, 0, 3, PidSet.empty(), STANDARD.state(leader.host));

        isRefused("process 0 (member m0) closes round 3, but is in round 2");
    }

    @Test
    void the_claims_of_the_protocol_are_monitored() {
        Life leader = proposes(A);
        leader.hears(leader, accepts(1, leader));
        SlotProtocol demanding = SlotProtocol.of(PAXOS.withClaims(
                spec -> spec.property("nobody decides", g -> g.none(p -> p.decided()))));

        assertThatThrownBy(() -> recording.replay(demanding, new EnumMap<>(Count.class)))
                .hasMessage("slot 1 of log: the claim 'nobody decides' is false after 3 rounds");
    }
}
