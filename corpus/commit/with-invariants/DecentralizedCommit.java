package hinted;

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
 * Decentralized non-blocking atomic commitment (DNB-AC): two steps if nobody is suspected, and consensus otherwise.
 *
 * <p>Source: R. Guerraoui, M. Larrea, A. Schiper, "Reducing the cost for non-blocking in atomic commitment", ICDCS 1996.
 *
 * <p>Left out: the request for votes, the failure detector (a missing message is a suspicion) and the variant with fewer
 * messages. The consensus, a black box in the paper, is one with a rotating coordinator, in which all take part.
 */
public final class DecentralizedCommit extends CoordinatedProcess<Boolean, Boolean> {
    record Estimate(boolean commit, int ts) {}

    boolean yes;
    boolean commit;
    int ts = -1;
    Boolean proposal;

    @Override
    protected void init(Boolean input) {
        yes = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Vote(), new PreCommit());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge());
    }

    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(yes);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (!yes || in.exists(v -> !v)) {
                decide(false);
            } else if (in.size() == n()) {
                commit = true;
            }
        }
    }

    final class PreCommit extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (commit) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.size() == n()) {
                decide(true);
            }
        }
    }

    final class Collect extends ToCoordinator<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.send(coord(), new Estimate(commit, ts));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            proposal = null;
            if (in.isMajority()) {
                proposal = in.maxBy(Estimate::ts).commit();
            }
        }
    }

    final class Propose extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.has(coord())) {
                commit = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Acknowledge extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase()) {
                out.broadcast(commit);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<DecentralizedCommit> {
        @Override
        public void specify(Spec<DecentralizedCommit> spec) {
            spec.property("uniform agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("uniform validity", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.yes));
            spec.reachable("a fast commit", g -> g.exists(p -> p.decided(true)) && g.forAll(p -> p.ts < 0));
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());

            // the key lemmas of the proof
            spec.invariant("consensus can only return a decided outcome", g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || p.decided(r.commit))) > g.n()))
                    .after(Acknowledge.class);
            spec.invariant("commit is proposed only if all voted yes", g -> g.none(p -> p.commit) || g.forAll(p -> p.yes));
        }
    }
}
