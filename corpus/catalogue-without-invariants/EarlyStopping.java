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
 * {@link FloodMin} that takes two rounds if nobody crashes: who hears of as many as in the round before has missed
 * nothing, says so, and decides.
 *
 * <p>Safe only while rounds are synchronous: who has crashed, that is, was not heard of by all in some round, is never
 * heard of again, and at most f &lt; n crash. All decide after f + 1 rounds at the latest.
 *
 * <p>A process decides in the round in which it tells the others that it will. If it has not crashed by the end of that
 * round, all alive hold its value, and nobody decides another one even if it crashes later. One that crashes in that very
 * round goes on stepping in this model, and what it decides then does not count.
 *
 * <p>Source: D. Dolev, R. Reischuk, H. R. Strong, "Early stopping in Byzantine agreement", Journal of the ACM 37(4), 1990;
 * M. Raynal, "Fault-tolerant agreement in synchronous message-passing systems", 2010, for crashes.
 *
 * @param <V> the values
 */
public final class EarlyStopping<V extends Comparable<V>> extends DecidingProcess<V, V> {
    /** A value, and whether it is known to be the smallest. */
    record Estimate<V>(V x, boolean last) {}

    @Parameter("how many processes may crash, 0 <= f < n")
    final int f;

    V x;
    int heard;
    boolean last;

    /** Tolerates f crashes. */
    public EarlyStopping(int f) {
        this.f = f;
    }

    @Override
    protected void init(V input) {
        x = input;
        heard = n();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<Estimate<V>> {
        @Override
        public void send(Outbox<Estimate<V>> out) {
            out.broadcast(new Estimate<>(x, last));
        }

        @Override
        public void update(Mailbox<Estimate<V>> in) {
            if (decided()) {
                return;
            }
            boolean told = last;
            if (!told) {
                x = in.min(Estimate::x);
                last = in.size() == heard || in.exists(Estimate::last);
                heard = in.size();
            }
            if (told || round() == f) {
                decide(x);
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<EarlyStopping<V>> {
        @Override
        public void specify(Spec<EarlyStopping<V>> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.invariant("validity", Consensus.validity(p -> p.x));
            spec.property(
                    "agreement of those that have not crashed",
                    g -> g.forAll(p -> g.forAll(q ->
                            !p.decided() || !q.decided() || !g.alive(p) || !g.alive(q) || p.decided(q.decision()))));
            spec.property(
                    "with c crashes all have decided after round c + 2",
                    g -> g.forAll(p -> p.decided() || g.round() <= g.count(q -> !g.alive(q)) + 1));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("all decide before round f + 1", g -> g.forAll(p -> p.decided() && g.round() <= p.f));
        }
    }
}
