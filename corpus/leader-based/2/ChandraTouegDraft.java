import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Rotating-coordinator consensus with an eventually strong failure detector (Chandra and Toueg, "Unreliable Failure
 * Detectors for Reliable Distributed Systems", JACM 1996). Not hearing the coordinator is suspecting it.
 */
public final class ChandraTouegDraft extends CoordinatedProcess<Integer, Integer> {
    record Estimate(Integer value, int timestamp) {}

    enum Reply { ACK, NACK }

    Integer estimate;
    int timestamp = 0;
    boolean proposing;
    Integer proposal;
    Reply reply = Reply.NACK;

    @Override
    protected void init(Integer input) {
        estimate = input;
        proposal = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gather(), new Propose(), new Answer(), new Spread());
    }

    final class Gather extends ToCoordinator<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.send(coord(), new Estimate(estimate, timestamp));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            proposing = id().equals(coord()) && in.size() > n() / 2;
            if (proposing) {
                proposal = in.maxBy(Estimate::timestamp).value();
            }
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposing) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                estimate = in.from(coord());
                timestamp = phase() + 1;
                reply = Reply.ACK;
            } else {
                reply = Reply.NACK;
            }
        }
    }

    final class Answer extends ToCoordinator<Reply> {
        @Override
        public void send(Outbox<Reply> out) {
            out.send(coord(), reply);
        }

        @Override
        public void update(Mailbox<Reply> in) {
            if (proposing && in.countOf(Reply.ACK) > n() / 2) {
                decide(proposal);
            }
            proposing = false;
        }
    }

    /** The reliable broadcast of the decision: whoever has it relays it. */
    final class Spread extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (decided()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && !in.isEmpty()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<ChandraTouegDraft> {
        @Override
        public void specify(Spec<ChandraTouegDraft> spec) {
            Consensus.claim(spec, p -> p.estimate);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
