package published;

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
 * FloodMin for k = 1: decide the least value after f + 1 synchronous rounds. Source: Lynch,
 * "Distributed Algorithms", 1996, chapter 7.
 */
public final class MinimumFlood extends DecidingProcess<Integer, Integer> {
    int least;

    boolean agreesWith(MinimumFlood other) {
        return !decided() || !other.decided() || other.decided(decision());
    }

    @Parameter("crashes")
    final int f;

    public MinimumFlood(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        least = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(least);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            for (int v : in) {
                least = Math.min(least, v);
            }
            if (phase() == f) {
                decide(least);
            }
        }
    }

    static final class Claims implements Specification<MinimumFlood> {
        @Override
        public void specify(Spec<MinimumFlood> spec) {
            spec.constrain("f < n", p -> p.f >= 0 && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.property("survivors agree",
                    g -> g.forAll(p -> g.forAll(q -> !g.alive(p) || !g.alive(q) || p.agreesWith(q))));
            spec.property("validity", Consensus.validity(p -> p.least));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("all decide", Consensus.allDecided());
        }
    }
}
