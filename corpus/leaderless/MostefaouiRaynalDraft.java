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
 * Quorum-based consensus (Mostefaoui and Raynal, "Solving Consensus Using Chandra-Toueg's Unreliable Failure Detectors:
 * a General Quorum-Based Approach", DISC 1999). In the second round, each process waits for a majority.
 */
public final class MostefaouiRaynalDraft extends CoordinatedProcess<Integer, Integer> {
    /** The coordinator's estimate, or null for the paper's bottom. */
    record Aux(Integer value) {}

    Integer est;
    Integer fromCoordinator;

    @Override
    protected void init(Integer input) {
        est = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Suggest(), new Relay());
    }

    final class Suggest extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (coord().equals(id())) {
                out.broadcast(est);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            fromCoordinator = in.has(coord()) ? in.from(coord()) : null;
        }
    }

    final class Relay extends Round<Aux> {
        @Override
        public void send(Outbox<Aux> out) {
            out.broadcast(new Aux(fromCoordinator));
        }

        @Override
        public boolean enough(Mailbox<Aux> in) {
            return in.isMajority();
        }

        @Override
        public void update(Mailbox<Aux> in) {
            Mailbox<Aux> values = in.where(m -> m.value() != null);
            if (!values.isEmpty()) {
                est = values.any().value();
                if (values.size() == in.size()) {
                    decide(est);
                }
            }
        }
    }

    static final class Claims implements Specification<MostefaouiRaynalDraft> {
        @Override
        public void specify(Spec<MostefaouiRaynalDraft> spec) {
            spec.assume(PerRound.majority()).in(Relay.class);
            Consensus.claim(spec, p -> p.est);
        }
    }
}
