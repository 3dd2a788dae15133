import dev.earshot.specs.*;
import java.util.List;

/**
 * Lattice agreement (Faleiro, Rajamani, Rajan, Ramalingam and Vaswani, "Generalized Lattice Agreement", PODC 2012),
 * on sets of processes. Each proposes its own singleton, and is an acceptor too.
 */
public final class LatticeAgreementDraft extends DecidingProcess<Integer, PidSet> {
    PidSet proposed;
    PidSet accepted = PidSet.empty();
    PidSet asked = PidSet.empty();

    @Override
    protected void init(Integer input) {
        proposed = PidSet.empty().with(id());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propose(), new Reply());
    }

    final class Propose extends Round<PidSet> {
        @Override
        public void send(Outbox<PidSet> out) {
            if (!decided()) {
                out.broadcast(proposed);
            }
        }

        @Override
        public void update(Mailbox<PidSet> in) {
            asked = in.senders();
            accepted = accepted.or(in.union(s -> s));
        }
    }

    /** A reply that equals the proposal is an ack, and a larger one is a nack. */
    final class Reply extends Round<PidSet> {
        @Override
        public void send(Outbox<PidSet> out) {
            for (Pid q : asked) {
                out.send(q, accepted);
            }
        }

        @Override
        public void update(Mailbox<PidSet> in) {
            if (decided()) {
                return;
            }
            if (2 * in.countOf(proposed) > n()) {
                decide(proposed);
            } else {
                proposed = proposed.or(in.union(s -> s));
            }
        }
    }

    static final class Claims implements Specification<LatticeAgreementDraft> {
        @Override
        public void specify(Spec<LatticeAgreementDraft> spec) {
            spec.forbidTelling();
            spec.property("comparability", g -> g.forAll(p -> g.forAll(q -> !p.decided() || !q.decided()
                    || p.decision().isSubsetOf(q.decision()) || q.decision().isSubsetOf(p.decision()))));
            spec.property("downward validity", g -> g.forAll(p -> !p.decided() || p.decision().contains(p.id())));
            spec.step("stability", Consensus.irrevocability());
        }
    }
}
