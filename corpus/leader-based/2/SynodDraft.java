import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Single-decree Paxos (Lamport, "The Part-Time Parliament", 1998; "Paxos Made Simple", 2001). A phase is a ballot. */
public final class SynodDraft<V> extends CoordinatedProcess<V, V> {
    record Promise<V>(int acceptedBallot, V acceptedValue) {}

    V wish;
    int promised = -1;
    int acceptedBallot = -1;
    V acceptedValue;
    V chosen;

    @Override
    protected void init(V input) {
        wish = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1a(), new Phase1b(), new Phase2a(), new Phase2b());
    }

    final class Phase1a extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord())) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && in.from(coord()) > promised) {
                promised = in.from(coord());
            }
        }
    }

    final class Phase1b extends ToCoordinator<Promise<V>> {
        @Override
        public void send(Outbox<Promise<V>> out) {
            if (promised == phase()) {
                out.send(coord(), new Promise<>(acceptedBallot, acceptedValue));
            }
        }

        @Override
        public void update(Mailbox<Promise<V>> in) {
            chosen = null;
            if (in.isMajority()) {
                Promise<V> highest = in.maxBy(Promise::acceptedBallot);
                chosen = highest.acceptedBallot() >= 0 ? highest.acceptedValue() : wish;
            }
        }
    }

    final class Phase2a extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (chosen != null) {
                out.broadcast(chosen);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord()) && phase() >= promised) {
                promised = phase();
                acceptedBallot = phase();
                acceptedValue = in.from(coord());
            }
        }
    }

    final class Phase2b extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (acceptedBallot == phase()) {
                out.broadcast(acceptedValue);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims<V> implements Specification<SynodDraft<V>> {
        @Override
        public void specify(Spec<SynodDraft<V>> spec) {
            Consensus.claim(spec, p -> p.wish);
        }
    }
}
