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
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * The one-step vote, repeated in place of the underlying consensus. Source: Song and van
 * Renesse, "Bosco: One-Step Byzantine Asynchronous Consensus", DISC 2008.
 */
public final class IteratedBosco extends DecidingProcess<Integer, Integer> {
    int x;

    @Parameter("Byzantine processes")
    final int t;

    public IteratedBosco(int t) {
        this.t = t;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= n() - t) {
                x = in.smallestMostOften();
                long votes = in.stream().filter(v -> v == x).count();
                if (2 * votes > n() + 3 * t) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<IteratedBosco> {
        @Override
        public void specify(Spec<IteratedBosco> spec) {
            spec.constrain("n > 5t", p -> p.t >= 0 && p.n() > 5 * p.t);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.t));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("unanimity", Consensus.unanimity(p -> p.x));
            spec.termination("all decide")
                    .when(PerRound.uniform())
                    .when(PerRound.allButAtMost(p -> p.t))
                    .when(ValueFaults.noneAltered())
                    .then()
                    .when(ValueFaults.safeKernelOfAllBut(p -> p.t))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
