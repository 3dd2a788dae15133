package safety;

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
 * Agreement on at most k values among synchronous processes of which f &lt; n may crash: keep the smallest value heard, decide
 * after f/k + 1 rounds, in one of which fewer than k crashed.
 *
 * <p>Safe only while rounds are synchronous, as FloodMin, which this is for k = 1. All decide after f/k + 1 rounds, rounded
 * down, whatever happens.
 *
 * <p>A proof cannot multiply k by the number of the round. So the claims count rounds by the field {@code needed}, which is
 * never negative and grows by k in each.
 *
 * <p>Source: S. Chaudhuri, M. Herlihy, N. Lynch, M. Tuttle, "Tight bounds for k-set agreement", Journal of the ACM 47(5), 2000;
 * N. Lynch, "Distributed Algorithms", 1996, section 7.1 (FloodMin).
 *
 * @param <V> the values
 */
public final class KSetFloodMin<V extends Comparable<V>> extends DecidingProcess<V, V> {
    @Parameter("how many processes may crash, 0 <= f < n")
    final int f;

    @Parameter("how many values may be decided, 1 <= k <= n")
    final int k;

    V x;
    /** How many crashes it takes to keep more than k values until now: k in each round. */
    int needed;

    /** Tolerates f crashes, and decides at most k values. */
    public KSetFloodMin(int f, int k) {
        this.f = f;
        this.k = k;
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (decided()) {
                return;
            }
            if (!in.isEmpty()) {
                x = in.min();
            }
            needed += k;
            if (needed > f) {
                decide(x);
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<KSetFloodMin<V>> {
        @Override
        public void specify(Spec<KSetFloodMin<V>> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.constrain("1 <= k <= n", p -> 1 <= p.k && p.k <= p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));


            spec.property("at most k values are decided", Consensus.atMost(p -> p.k));
            spec.property("validity", Consensus.validity(p -> p.x));
            spec.step(
                    "who goes on counts k in each round",
                    (before, after) -> after.forAll(p -> p.decided() || p.needed == before.at(p).needed + p.k));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("two values are decided", g -> g.distinct(p -> p.output()) > 1);

        }
    }
}
