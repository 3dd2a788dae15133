import dev.earshot.specs.*;
import java.util.List;

/**
 * Majority-ack uniform reliable broadcast (Cachin, Guerraoui and Rodrigues, "Introduction to Reliable and Secure
 * Distributed Programming", 2011, algorithm 3.5), for one message of p0.
 */
public final class MajorityAckBroadcastDraft extends DecidingProcess<Integer, Integer> {
    Integer own;
    Integer pending;
    PidSet acks = PidSet.empty();

    @Override
    protected void init(Integer input) {
        own = input;
        if (position() == 0) {
            pending = input;
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Relay());
    }

    final class Relay extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (pending != null) {
                out.broadcast(pending);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (pending == null && !in.isEmpty()) {
                pending = in.any();
            }
            acks = acks.or(in.senders());
            if (!decided() && 2 * acks.size() > n()) {
                decide(pending);
            }
        }
    }

    static final class Claims implements Specification<MajorityAckBroadcastDraft> {
        @Override
        public void specify(Spec<MajorityAckBroadcastDraft> spec) {
            spec.property("no creation", g -> g.forAll(p -> !p.decided() || p.decision().equals(g.at(Pid.of(0)).own)));
            spec.property(
                    "a delivered message survives any minority",
                    g -> g.forAll(p -> !p.decided() || 2 * g.count(q -> p.decision().equals(q.pending)) > g.n()));
            spec.step("no duplication", Consensus.irrevocability());
        }
    }
}
