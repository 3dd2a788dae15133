package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * The algorithm A(T, E) of Biely, Charron-Bost, Gaillard, Hutle, Schiper and Widder, "Tolerating Corrupted
 * Communication" (PODC 2007): OneThirdRule with two thresholds, where each process may get alpha false messages a round.
 *
 * <p>Changed: the good rounds are simpler and stronger than the paper's liveness predicate.
 */
public final class ThresholdEnough extends DecidingProcess<Integer, Integer> {
    @Parameter("the threshold T, to update")
    final int t;

    @Parameter("the threshold E, to decide")
    final int e;

    @Parameter("corrupted messages for each process and round")
    final int alpha;

    Integer x;

    public ThresholdEnough(int t, int e, int alpha) {
        this.t = t;
        this.e = e;
        this.alpha = alpha;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() > t) {
                x = in.smallestMostOften();
            }
            for (Integer v : in) {
                if (in.countOf(v) > e) {
                    decide(v);
                }
            }
        }
    }

    static final class Claims implements Specification<ThresholdEnough> {
        @Override
        public void specify(Spec<ThresholdEnough> spec) {
            spec.constrain("n > E and n > T", p -> p.alpha >= 0 && p.n() > p.e && p.n() > p.t);
            spec.constrain("T >= 2(n + 2 alpha - E)", p -> p.t >= 2 * (p.n() + 2L * p.alpha - p.e));
            spec.assume(ValueFaults.atMostAltered(p -> p.alpha));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("integrity", Consensus.unanimity(p -> p.x));
            spec.termination("all decide")
                    .when(PerRound.uniform())
                    .when(ValueFaults.noneAltered())
                    .when(ValueFaults.safelyHeardMoreThan(p -> p.t))
                    .then()
                    .when(ValueFaults.safelyHeardMoreThan(p -> p.e))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
