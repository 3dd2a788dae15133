package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import java.util.List;

/** Paxos in which each proposer counts its ballots, and keeps its proposal until it sees a higher ballot. */
public class KeptProposal extends CoordinatedProcess<Integer, Integer> {
    record Stamped(Integer x, int ts) {}

    Integer x;
    int ts;
    int promised;
    int ballot;
    boolean joined;
    Integer proposal;

    /** An acceptor that has promised a higher ballot still votes. */
    public static final class BreakingPromises extends KeptProposal {
        @Override
        boolean mayVoteIn(int offered) {
            return offered >= ts;
        }
    }

    public static <P extends KeptProposal> void claims(Spec<P> spec) {
        spec.property("agreement", Consensus.agreement());
    }

    boolean mayVoteIn(int offered) {
        return offered >= promised;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Promise(), new Accept(), new Learn());
    }

    final class Prepare extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal == null) {
                out.broadcast(ballot + 1);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (id() == coord() && proposal == null) {
                ballot = ballot + 1;
            }
            joined = in.has(coord()) && in.from(coord()) > promised;
            if (joined) {
                promised = in.from(coord());
            }
        }
    }

    final class Promise extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            if (joined) {
                out.send(coord(), new Stamped(x, ts));
            }
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (in.isMajority()) {
                proposal = in.maxBy(Stamped::ts).x();
            }
        }
    }

    final class Accept extends FromCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            if (proposal != null) {
                out.broadcast(new Stamped(proposal, ballot));
            }
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (in.has(coord()) && mayVoteIn(in.from(coord()).ts())) {
                x = in.from(coord()).x();
                ts = in.from(coord()).ts();
                promised = ts;
            }
            if (promised > ballot) {
                proposal = null;
            }
        }
    }

    final class Learn extends Round<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            if (ts > 0) {
                out.broadcast(new Stamped(x, ts));
            }
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (2 * in.countOf(new Stamped(x, ts)) > n()) {
                decide(x);
            }
        }
    }
}
