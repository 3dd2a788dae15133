package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Coordinated Paxos, one instance of "Mencius: Building Efficient Replicated State Machines for WANs" (Mao, Junqueira,
 * Marzullo 2008). The owner suggests without phase 1, and its skip is learnt in one step. A revoker may only propose
 * what it finds, or no-op. The input 0 means no command. Left out: the sequence of instances, and piggybacking.
 */
public final class MenciusInstance extends CoordinatedProcess<Integer, Integer> {
    static final int NO_OP = 0;
    static final int NONE = -1;

    record Ack(int acceptedBallot, int acceptedValue) {}

    int command;
    int acceptedBallot = NONE;
    int acceptedValue = NO_OP;
    boolean revoking;
    int revokeWith = NO_OP;

    @Override
    protected void init(Integer input) {
        command = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new SuggestOrSkip(), new AcceptSuggestion());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Revoke(), new Propose(), new Accept());
    }

    boolean isOwner() {
        return position() == 0;
    }

    int ballot() {
        return phase() + 1;
    }

    void learnFrom(Mailbox<Integer> accepts) {
        if (accepts.isMajority()) {
            decide(accepts.any());
        }
    }

    final class SuggestOrSkip extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (isOwner()) {
                out.broadcast(command);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                return;
            }
            int v = in.any();
            if (v == NO_OP) {
                decide(NO_OP);
            } else {
                acceptedBallot = 0;
                acceptedValue = v;
            }
        }
    }

    final class AcceptSuggestion extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (acceptedBallot == 0) {
                out.broadcast(acceptedValue);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            learnFrom(in);
        }
    }

    final class Revoke extends ToCoordinator<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            out.send(coord(), new Ack(acceptedBallot, acceptedValue));
        }

        @Override
        public void update(Mailbox<Ack> in) {
            revoking = in.isMajority();
            int highest = NONE;
            int value = NO_OP;
            for (Ack ack : in) {
                if (ack.acceptedBallot() > highest) {
                    highest = ack.acceptedBallot();
                    value = ack.acceptedValue();
                }
            }
            revokeWith = value;
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (revoking) {
                out.broadcast(revokeWith);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                acceptedBallot = ballot();
                acceptedValue = in.from(coord());
            }
        }
    }

    final class Accept extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (acceptedBallot == ballot()) {
                out.broadcast(acceptedValue);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            learnFrom(in);
        }
    }

    static final class Claims implements Specification<MenciusInstance> {
        @Override
        public void specify(Spec<MenciusInstance> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.property("no-op or the owner's command", g -> g.forAll(p -> !p.decided()
                    || p.decision() == NO_OP
                    || g.exists(q -> q.isOwner() && q.command == p.decision())));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.termination("a revocation ends the instance")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have learnt", Consensus.allDecided());
        }
    }
}
