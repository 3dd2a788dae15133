package dev.earshot.protocols.agreement;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Agreement up to inclusion: each process joins all proposals that it hears, and decides its own once a majority proposes just that.
 * Of any two decisions one contains the other.
 *
 * <p>Safe under any heard-of sets. Live once all hear of all, and then of a majority. Who has decided goes on joining, so that the others
 * keep their majority.
 *
 * <p>Source: J. Faleiro, S. Rajamani, K. Rajan, G. Ramalingam, K. Vaswani, "Generalized lattice agreement", PODC 2012; in rounds: C.
 * Dragoi, T. Henzinger, D. Zufferey, "PSync", POPL 2016. The input says whether a process has an update, and a set of processes
 * stands for the join of their updates.
 */
public final class LatticeAgreement extends DecidingProcess<Boolean, PidSet> {
    PidSet proposal;

    @Override
    protected void init(Boolean hasUpdate) {
        proposal = hasUpdate ? PidSet.of(id()) : PidSet.empty();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Join());
    }

    final class Join extends Round<PidSet> {
        @Override
        public void send(Outbox<PidSet> out) {
            out.broadcast(proposal);
        }

        @Override
        public void update(Mailbox<PidSet> in) {
            if (!decided() && 2 * in.countOf(proposal) > n()) {
                decide(proposal);
            }
            proposal = proposal.or(in.union(set -> set));
        }
    }

    static final class Claims implements Specification<LatticeAgreement> {
        @Override
        public void specify(Spec<LatticeAgreement> spec) {
            spec.invariant(
                    "a majority proposes at least what is decided",
                    g -> g.forAll(p ->
                            !p.decided() || 2 * g.count(q -> p.decision().isSubsetOf(q.proposal)) > g.n()));
            spec.invariant(
                    "comparability",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(q -> !q.decided()
                                    || p.decision().isSubsetOf(q.decision())
                                    || q.decision().isSubsetOf(p.decision()))));
            spec.invariant("proposals are valid", (init, now) -> now.forAll(p -> isValid(init, p, p.proposal)));
            spec.invariant("validity", (init, now) -> now.forAll(p -> !p.decided() || isValid(init, p, p.decision())));
            spec.property(
                    "every majority knows what is decided",
                    g -> g.forAll(p ->
                            !p.decided() || 2 * g.count(q -> !p.decision().isSubsetOf(q.proposal)) < g.n()));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "two decide differently",
                    g -> g.exists(p -> g.exists(
                            q -> p.decided() && q.decided() && !p.decision().equals(q.decision()))));
            spec.termination("all decide after two good rounds")
                    .when(PerRound.complete())
                    .then("all propose the same", g -> g.forAll(p -> g.forAll(q -> p.proposal.isSubsetOf(q.proposal))))
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }

        /** Whether the set has the update of p, and only updates that there are. */
        private static boolean isValid(Global<LatticeAgreement> init, LatticeAgreement p, PidSet set) {
            return init.at(p).proposal.isSubsetOf(set)
                    && init.forAll(q -> !set.contains(q.id()) || q.proposal.contains(q.id()));
        }
    }
}
