package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * {@link KSetFloodMin} that takes c/k + 2 rounds if only c crash: who misses fewer than k more than in the round before holds
 * one of the k smallest values, says so, and decides.
 *
 * <p>Safe only while rounds are synchronous, as {@link EarlyStopping}, which this is for k = 1. All decide after f/k + 1 rounds,
 * rounded down, at the latest.
 *
 * <p>A crashed process goes on stepping in this model, and what it decides then does not count. A decision before the crash does
 * count: the alive hold at most k values from the first decision on, and they take up no others. A process that has decided
 * repeats its last message, where that of the paper halts.
 *
 * <p>A proof cannot multiply k by the number of the round. So the claims count rounds by the field {@code needed}, which is
 * never negative and grows by k in each.
 *
 * <p>Source: P. Raipin Parvédy, M. Raynal, C. Travers, "Early-stopping k-set agreement in synchronous systems prone to any number
 * of process crashes", PaCT 2005.
 *
 * @param <V> the values
 */
public final class KSetEarlyStopping<V extends Comparable<V>> extends DecidingProcess<V, V> {
    /** A value, and whether it is known to be among the k smallest. */
    record Candidate<V>(V est, boolean canDecide) {}

    @Parameter("how many processes may crash, 0 <= f < n")
    final int f;

    @Parameter("how many values may be decided, 1 <= k <= n")
    final int k;

    V est;
    int heard;
    boolean canDecide;

    /** How many crashes it takes to keep it from deciding until now: k in each round. */
    int needed;

    /** Tolerates f crashes, and decides at most k values. */
    public KSetEarlyStopping(int f, int k) {
        this.f = f;
        this.k = k;
    }

    @Override
    protected void init(V input) {
        est = input;
        heard = n();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<Candidate<V>> {
        @Override
        public void send(Outbox<Candidate<V>> out) {
            out.broadcast(new Candidate<>(est, canDecide));
        }

        @Override
        public void update(Mailbox<Candidate<V>> in) {
            if (canDecide) {
                decide(est);
                return;
            }
            est = in.min(Candidate::est);
            canDecide = heard - in.size() < k || in.exists(Candidate::canDecide);
            heard = in.size();
            needed += k;
            if (needed > f) {
                decide(est);
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<KSetEarlyStopping<V>> {
        @Override
        public void specify(Spec<KSetEarlyStopping<V>> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.constrain("1 <= k <= n", p -> 1 <= p.k && p.k <= p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));


            spec.property(
                    "the alive decide at most k values",
                    g -> g.forAll(p -> g.distinct(q -> g.alive(q) ? q.output() : Optional.empty()) <= p.k));
            spec.property(
                    "the alive hold at most k values once one of them has decided",
                    g -> g.forAll(
                            p -> !g.alive(p) || !p.decided() || g.distinct(q -> g.alive(q) ? q.est : null) <= p.k));
            spec.property("validity", Consensus.validity(p -> p.est));
            spec.property(
                    "with c crashes, who goes on has counted min(c + k, f) at most",
                    g -> g.forAll(p -> p.decided() || p.needed <= Math.min(crashed(g) + p.k, p.f)));
            spec.step(
                    "who goes on counts k in each round",
                    (before, after) -> after.forAll(p -> p.decided() || p.needed == before.at(p).needed + p.k));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "two values are decided",
                    g -> g.exists(p -> p.decided() && g.exists(q -> q.decided() && !p.decided(q.decision()))));

        }

        private int crashed(Global<KSetEarlyStopping<V>> g) {
            return g.count(p -> !g.alive(p));
        }

        private int valuesBelow(Global<KSetEarlyStopping<V>> g, KSetEarlyStopping<V> p) {
            return g.distinct(q -> g.alive(q) && q.est.compareTo(p.est) < 0 ? q.est : null);
        }
    }
}
