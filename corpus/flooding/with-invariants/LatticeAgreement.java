package hinted;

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
import java.util.List;

/**
 * Wait-free lattice agreement: a proposer refines its value until a majority of acceptors accept it.
 *
 * <p>Source: J. M. Faleiro, S. Rajamani, K. Rajan, G. Ramalingam, K. Vaswani, "Generalized lattice agreement",
 * PODC 2012; the one-shot algorithm.
 *
 * <p>Left out: proposal numbers (rounds replace them) and the generalized problem. The lattice is the sets of processes,
 * and each proposes itself. An acceptor joins the proposals of a round at once, and acknowledges those equal to the join.
 */
public final class LatticeAgreement extends DecidingProcess<Integer, PidSet> {
    PidSet proposed;
    PidSet accepted = PidSet.empty();
    PidSet proposers = PidSet.empty();

    @Override
    protected void init(Integer input) {
        proposed = PidSet.of(id());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propose(), new Answer());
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
            accepted = accepted.or(in.union(m -> m));
            proposers = in.senders();
        }
    }

    /** The proposer's own value is an ACK, and a larger one a NACK. */
    final class Answer extends Round<PidSet> {
        @Override
        public void send(Outbox<PidSet> out) {
            for (Pid q : proposers) {
                out.send(q, accepted);
            }
        }

        @Override
        public void update(Mailbox<PidSet> in) {
            if (decided() || !in.isMajority()) {
                return;
            }
            if (2 * in.countOf(proposed) > n()) {
                decide(proposed);
            } else {
                proposed = proposed.or(in.union(m -> m));
            }
        }
    }

    static final class Claims implements Specification<LatticeAgreement> {
        @Override
        public void specify(Spec<LatticeAgreement> spec) {
            spec.property("comparability", g -> g.forAll(p -> g.forAll(q -> !p.decided() || !q.decided()
                    || p.decision().isSubsetOf(q.decision()) || q.decision().isSubsetOf(p.decision()))));
            spec.property("validity", g -> g.forAll(p -> !p.decided() || p.decision().contains(p.id())));
            spec.step("stability", Consensus.irrevocability());
            spec.termination("all decide")
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());

            // the key lemmas of the proof
            spec.invariant("a majority has accepted at least each decision", g -> g.forAll(p -> !p.decided()
                    || 2 * g.count(q -> p.decision().isSubsetOf(q.accepted)) > g.n()));
            spec.invariant("a proposal contains the initial value", g -> g.forAll(p -> p.proposed.contains(p.id())));
        }
    }
}
