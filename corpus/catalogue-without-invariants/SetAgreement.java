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
 * Agreement on at most k values: decide the smallest input heard, once fewer than k are missing.
 *
 * <p>Safe under any heard-of sets. A process decides in the first round in which it hears of more than n - k processes: it
 * tolerates f &lt; k crashes.
 *
 * <p>Source: S. Chaudhuri, "More choices allow more faults: set consensus problems in totally asynchronous systems",
 * Information and Computation 105(1), 1993.
 *
 * @param <V> the values
 */
public final class SetAgreement<V extends Comparable<V>> extends DecidingProcess<V, V> {
    @Parameter("how many values may be decided, 1 <= k <= n")
    final int k;

    V x;

    /** Decides at most k values. */
    public SetAgreement(int k) {
        this.k = k;
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (!decided() && enough(in)) {
                decide(in.min());
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.size() > n() - k;
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<SetAgreement<V>> {
        @Override
        public void specify(Spec<SetAgreement<V>> spec) {
            spec.constrain("1 <= k <= n", p -> 1 <= p.k && p.k <= p.n());
            spec.property("at most k values are decided", Consensus.atMost(p -> p.k));
            spec.invariant("validity", Consensus.validity(p -> p.x));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "two values are decided",
                    g -> g.exists(p -> p.decided() && g.exists(q -> q.decided() && !q.decided(p.decision()))));
        }
    }
}
