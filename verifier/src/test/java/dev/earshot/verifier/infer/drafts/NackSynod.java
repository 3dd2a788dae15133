package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Paxos Made Simple (Lamport 2001), with ballot counters of its own. A nack tells the proposer which ballot to beat. */
public final class NackSynod extends CoordinatedProcess<Integer, Integer> {
    record Proposal(int ballot, Integer value) {}

    record Reply(boolean ok, int promised, Proposal accepted) {}

    Integer input;
    // proposer
    int ballot = 1;
    Proposal proposal;
    // acceptor
    int promised;
    Proposal accepted;
    boolean granted;

    @Override
    protected void init(Integer v) {
        input = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Promise(), new Accept(), new Accepted());
    }

    final class Prepare extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord())) out.broadcast(ballot);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            granted = in.has(coord()) && in.from(coord()) > promised;
            if (granted) promised = in.from(coord());
        }
    }

    final class Promise extends ToCoordinator<Reply> {
        @Override
        public void send(Outbox<Reply> out) {
            out.send(coord(), new Reply(granted, promised, accepted));
        }

        @Override
        public void update(Mailbox<Reply> in) {
            if (!id().equals(coord())) return;
            int oks = 0;
            int highest = ballot;
            Proposal best = null;
            for (Reply r : in) {
                highest = Math.max(highest, r.promised());
                if (!r.ok()) continue;
                oks++;
                if (r.accepted() != null && (best == null || r.accepted().ballot() > best.ballot()))
                    best = r.accepted();
            }
            if (oks > n() / 2) proposal = new Proposal(ballot, best == null ? input : best.value());
            ballot = highest + 1;
        }
    }

    final class Accept extends FromCoordinator<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (proposal != null) out.broadcast(proposal);
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            proposal = null;
            if (in.has(coord()) && in.from(coord()).ballot() >= promised) {
                accepted = in.from(coord());
                promised = accepted.ballot();
            }
        }
    }

    final class Accepted extends Round<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (accepted != null) out.broadcast(accepted);
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            for (Proposal p : in) {
                if (in.countOf(p) > n() / 2) decide(p.value());
            }
        }
    }

    static final class Claims implements Specification<NackSynod> {
        @Override
        public void specify(Spec<NackSynod> spec) {
            Consensus.claim(spec, p -> p.input);
        }
    }
}
