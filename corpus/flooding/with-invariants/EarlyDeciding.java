package hinted;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Early-deciding synchronous consensus, on the predicate "I heard as many processes as in the last round".
 *
 * <p>Source: M. Raynal, "Fault-tolerant message-passing distributed systems", Springer 2018, chapter 11 (the predicate
 * DIFF); also A. Castaneda, Y. Moses, M. Raynal, M. Roy, "Early decision and stopping in synchronous consensus", NETYS 2017.
 *
 * <p>Left out: the bound of min(f + 2, t + 1) rounds. A crashed process goes on computing in this model, so agreement is
 * claimed of those that are alive.
 */
public final class EarlyDeciding extends DecidingProcess<Integer, Integer> {
    record Estimate(Integer est, boolean early) {}

    @Parameter("crashes that are tolerated")
    final int t;

    Integer est;
    boolean early;
    int heardBefore;
    int r = 1;

    public EarlyDeciding(int t) {
        this.t = t;
    }

    @Override
    protected void init(Integer input) {
        est = input;
        heardBefore = n();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            if (!decided()) {
                out.broadcast(new Estimate(est, early));
            }
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            if (decided()) {
                return;
            }
            if (early) {
                decide(est);
                return;
            }
            if (!in.isEmpty()) {
                est = in.min(Estimate::est);
            }
            early = in.size() == heardBefore || in.exists(Estimate::early);
            heardBefore = in.size();
            if (r == t + 1) {
                decide(est);
            }
            r++;
        }
    }

    static final class Claims implements Specification<EarlyDeciding> {
        @Override
        public void specify(Spec<EarlyDeciding> spec) {
            spec.constrain("0 <= t < n", p -> 0 <= p.t && p.t < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.t));
            spec.property("agreement", g -> g.forAll(p -> g.forAll(q ->
                    !g.alive(p) || !g.alive(q) || !p.decided() || !q.decided() || p.decided(q.decision()))));
            spec.property("validity", Consensus.validity(p -> p.est));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("a decision", Consensus.someDecided());

            // the key lemmas of the proof
            spec.invariant("who is early or has decided knows the smallest estimate", g -> g.forAll(p ->
                    !g.alive(p) || !(p.early || p.decided()) || g.forAll(q -> !g.alive(q) || p.est <= q.est)));
            spec.invariant("who is not early has seen a crash in every round", g -> g.forAll(p ->
                    !g.alive(p) || p.early || p.decided()
                            || (p.heardBefore <= g.n() - (p.r - 1) && g.count(q -> g.alive(q)) <= p.heardBefore)));
        }
    }
}
