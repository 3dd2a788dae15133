package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import java.util.List;

/** Paxos in which a process that has decided drops its vote, and reports its decision from then on. */
public class DroppedVote extends CoordinatedProcess<Integer, Integer> {
    record Status(int ballot, Integer vote, Integer decision) {}

    Integer own;
    Integer vote;
    int ballot;
    Integer pick;

    /** It reports nothing in place of the vote. */
    public static final class Silent extends DroppedVote {
        @Override
        Integer toldDecision() {
            return null;
        }
    }

    public static <P extends DroppedVote> void claims(Spec<P> spec) {
        spec.property("agreement", Consensus.agreement());
    }

    Integer toldDecision() {
        return decided() ? decision() : null;
    }

    @Override
    protected void init(Integer input) {
        own = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Learn());
    }

    final class Collect extends ToCoordinator<Status> {
        @Override
        public void send(Outbox<Status> out) {
            out.send(coord(), new Status(ballot, vote, toldDecision()));
        }

        @Override
        public void update(Mailbox<Status> in) {
            pick = null;
            if (in.exists(m -> m.decision() != null)) {
                pick = in.any(m -> m.decision() != null).decision();
            } else if (in.isMajority()) {
                pick = in.exists(m -> m.ballot() > 0) ? in.maxBy(Status::ballot).vote() : own;
            }
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (pick != null) {
                out.broadcast(pick);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && !decided()) {
                vote = in.from(coord());
                ballot = phase() + 1;
            }
        }
    }

    final class Learn extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ballot == phase() + 1) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority() && !decided()) {
                decide(in.any());
                vote = null;
                ballot = 0;
            }
        }
    }
}
