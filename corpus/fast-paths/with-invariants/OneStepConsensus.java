package hinted;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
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
            spec.invariant(
                            "a value that n - f propose is the only estimate",
                            g -> g.forAll(p -> g.count(q -> q.v.equals(p.v)) < g.n() - p.f
                                    || g.forAll(r -> r.est == null || r.est.equals(p.v))))
                    .after(Accept.class);
            spec.invariant(
                            "a decision is proposed by n - f or locked",
                            g -> g.forAll(p -> !p.decided()
                                    || g.count(q -> p.decided(q.v)) >= g.n() - p.f
                                    || g.count(q -> q.ts >= 0 && g.forAll(r -> r.ts < q.ts || p.decision().equals(r.est))) > g.n() / 2))
                    .after(Accept.class);
        }
    }
}
