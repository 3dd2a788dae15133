package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * R*-Consensus, from "Optimal and Practical WAB-Based Consensus Algorithms" (Camargos, Madeira, Pedone 2006).
 * An acceptor takes whichever proposal the weak ordering oracle delivers first. A process that misses a quorum has no
 * proposal for the next round, and joins through another's. Left out: retransmission (so no termination), and recovery.
 */
public final class RStarConsensus extends DecidingProcess<Integer, Integer> {
    Integer input;
    Integer proposal;
    Integer estimate;

    @Override
    protected void init(Integer v) {
        input = v;
        proposal = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        Round<Integer> first = new Round<>() {
            @Override
            public void send(Outbox<Integer> out) {
                if (proposal != null) {
                    out.broadcast(proposal);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                estimate = in.isEmpty() ? null : in.any();
            }
        };
        Round<Integer> second = new Round<>() {
            @Override
            public void send(Outbox<Integer> out) {
                if (estimate != null) {
                    out.broadcast(estimate);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                int quorum = 2 * n() / 3 + 1;
                if (in.size() < quorum) {
                    proposal = null;
                    return;
                }
                Integer v = in.smallestMostOften();
                proposal = 2 * in.countOf(v) > in.size() ? v : input;
                if (in.countOf(v) >= quorum) {
                    decide(v);
                }
            }
        };
        return List.of(first, second);
    }

    static final class Claims implements Specification<RStarConsensus> {
        @Override
        public void specify(Spec<RStarConsensus> spec) {
            Consensus.claim(spec, p -> p.input);
            spec.reachable("a decision", Consensus.someDecided());
        }
    }
}
