package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The atomic commitment protocol with simple broadcast, ACP-SB (Babaoglu and Toueg, "Non-Blocking Atomic Commitment",
 * 1993), which is two-phase commit; after ACP_SB.tla of the TLA+ examples.
 *
 * <p>Changed: process 0 is the coordinator and a participant too; a missing message is a timeout; the coordinator
 * repeats its messages in each phase. Left out: AC3, which speaks of crashes.
 */
public final class AtomicCommitment extends DecidingProcess<Boolean, AtomicCommitment.Decision> {
    public enum Decision {
        COMMIT,
        ABORT
    }

    enum Vote {
        YES,
        NO
    }

    Vote vote;
    boolean requested;
    Map<Pid, Vote> votes = new HashMap<>();
    Decision outcome; // the coordinator's decision

    @Override
    protected void init(Boolean yes) {
        vote = yes ? Vote.YES : Vote.NO;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Request(), new SendVote(), new Broadcast());
    }

    Pid coordinator() {
        return Pid.of(0);
    }

    final class Request extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (id().equals(coordinator())) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (requested || decided()) {
                return;
            }
            if (in.has(coordinator())) {
                requested = true;
            } else {
                decide(Decision.ABORT);
            }
        }
    }

    final class SendVote extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (requested) {
                out.send(coordinator(), vote);
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (vote == Vote.NO) {
                decide(Decision.ABORT);
            }
            if (id().equals(coordinator()) && outcome == null) {
                for (Pid q : in.senders()) {
                    votes.put(q, in.from(q));
                }
                boolean allYes = PidSet.all(n()).stream().allMatch(q -> votes.get(q) == Vote.YES);
                outcome = allYes ? Decision.COMMIT : Decision.ABORT;
            }
        }
    }

    final class Broadcast extends Round<Decision> {
        @Override
        public void send(Outbox<Decision> out) {
            if (outcome != null) {
                out.broadcast(outcome);
            }
        }

        @Override
        public void update(Mailbox<Decision> in) {
            if (!decided() && in.has(coordinator())) {
                decide(in.from(coordinator()));
            }
        }
    }

    static final class Claims implements Specification<AtomicCommitment> {
        @Override
        public void specify(Spec<AtomicCommitment> spec) {
            spec.property("AC1: all decide the same", Consensus.agreement());
            spec.property(
                    "AC2: commit only if all voted yes",
                    g -> g.none(p -> p.decided(Decision.COMMIT)) || g.forAll(p -> p.vote == Vote.YES));
            spec.step("AC4: a decision is irreversible", Consensus.irrevocability());
            spec.reachable("a commit", g -> g.exists(p -> p.decided(Decision.COMMIT)));
            spec.termination("all decide")
                    .when(PerRound.arbitrary())
                    .then()
                    .when(PerRound.arbitrary())
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coordinator()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
