package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * "Consensus in One Communication Step" (Brasileiro, Greve, Mostefaoui and Raynal, 2001).
 *
 * <p>The paper leaves the underlying consensus open; here it is a coordinated one with timestamps. Changed: the wait for
 * n - f proposals is a round that is repeated in each phase, and a process that still waits reports nothing to the
 * coordinator. Left out: the DECIDE messages.
 */
public final class OneStepConsensus extends CoordinatedProcess<Integer, Integer> {
    record Estimate(Integer est, int ts) {}

    @Parameter("crashes")
    final int f;

    Integer v;
    Integer est; // null until the underlying consensus is entered
    int ts = -1;
    Integer vote;

    public OneStepConsensus(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        v = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Proposed(), new Collect(), new Impose(), new Accept());
    }

    final class Proposed extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(v);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (est != null || in.size() < n() - f) {
                return;
            }
            Integer w = in.smallestMostOften();
            if (in.countOf(w) >= n() - f) {
                decide(w);
            }
            est = in.countOf(w) >= n() - 2 * f ? w : v;
        }
    }

    final class Collect extends ToCoordinator<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            if (est != null) {
                out.send(coord(), new Estimate(est, ts));
            }
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            vote = null;
            if (id().equals(coord()) && in.isMajority()) {
                vote = in.maxBy(Estimate::ts).est();
            }
        }
    }

    final class Impose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vote != null) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                est = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Accept extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts == phase()) {
                out.broadcast(est);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static boolean fast(Global<OneStepConsensus> g, int f, Integer w) { return g.count(q -> q.v.equals(w)) >= g.n() - f; }
    static boolean locked(Global<OneStepConsensus> g, Integer w) { return 2 * g.count(q -> q.ts >= 0 && g.forAll(r -> r.ts < q.ts || w.equals(r.est))) > g.n(); }

    static final class Claims implements Specification<OneStepConsensus> {
        @Override
        public void specify(Spec<OneStepConsensus> spec) {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3L * p.f);
            Consensus.claim(spec, p -> p.v);
            spec.reachable("a decision in one step", g -> g.exists(p -> p.decided()) && g.forAll(p -> p.ts == -1));
            spec.termination("all decide")
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
            spec.invariant("clock", g -> g.forAll(p -> p.ts < g.phase())).after(Accept.class, Proposed.class, Collect.class);
            spec.invariant("stamped", g -> g.forAll(p -> p.ts >= -1 && (p.ts < 0 || p.est != null)));
            spec.invariant("est input", (i, g) -> g.forAll(p -> p.est == null || i.exists(q -> q.v.equals(p.est))));
            spec.invariant("fast wins", g -> g.forAll(p -> !fast(g, p.f, p.v) || g.forAll(q -> q.est == null || q.est.equals(p.v))));
            spec.invariant("lock", g -> g.forAll(p -> !p.decided() || fast(g, p.f, p.decision()) || locked(g, p.decision())));
            spec.invariant("vote is est", g -> g.forAll(p -> p.vote == null || g.exists(q -> p.vote.equals(q.est)))).after(Collect.class);
            spec.invariant("vote safe", g -> g.forAll(p -> p.vote == null || g.forAll(q -> !q.decided() || p.vote.equals(q.decision())))).after(Collect.class);
            spec.invariant("top", g -> g.forAll(p -> p.ts <= g.phase() && (p.ts < g.phase() || p.est != null && g.forAll(q -> (q.ts < g.phase() || p.est.equals(q.est)) && (!q.decided() || p.est.equals(q.decision())))))).after(Impose.class);
            spec.allowTelling("top");
        }
    }
}
