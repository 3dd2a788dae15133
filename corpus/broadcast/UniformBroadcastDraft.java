import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Majority-Ack uniform reliable broadcast (Cachin, Guerraoui and Rodrigues, "Introduction to Reliable and Secure
 * Distributed Programming", 2011, algorithm 3.5), for one message of process 0. To decide is to deliver.
 */
public final class UniformBroadcastDraft<M> extends DecidingProcess<M, M> {
    M input;
    M pending;
    PidSet acks = PidSet.empty();

    @Override
    protected void init(M input) {
        this.input = input;
        if (id().index() == 0) {
            pending = input;
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Relay());
    }

    final class Relay extends Round<M> {
        @Override
        public void send(Outbox<M> out) {
            if (pending != null) {
                out.broadcast(pending);
            }
        }

        @Override
        public void update(Mailbox<M> in) {
            if (pending == null && !in.isEmpty()) {
                pending = in.any();
            }
            acks = acks.or(in.senders());
            if (!decided() && 2 * acks.size() > n()) {
                decide(pending);
            }
        }
    }

    static final class Claims<M> implements Specification<UniformBroadcastDraft<M>> {
        @Override
        public void specify(Spec<UniformBroadcastDraft<M>> spec) {
            spec.property("no creation", g -> g.forAll(p -> !p.decided() || p.decision().equals(g.at(Pid.of(0)).input)));
            spec.step("no duplication", Consensus.irrevocability());
            spec.property("a delivered message survives any minority of crashes",
                    g -> g.forAll(p -> !p.decided() || 2 * g.count(q -> p.decision().equals(q.pending)) > g.n()));
        }
    }
}
