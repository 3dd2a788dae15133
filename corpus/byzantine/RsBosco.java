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
 * RS-Bosco, the randomized, strongly one-step binary consensus of Song and van Renesse ("Bosco", DISC 2008).
 *
 * <p>Changed: the Byzantine processes are the first t, and only their messages are faulty; the wait for n - t votes is
 * an assumption on every round. Termination is the paper's one-step property; that with probability 1 is left out.
 */
public final class RsBosco extends DecidingProcess<Boolean, Boolean> {
    @Parameter("Byzantine processes")
    final int t;

    boolean x;

    public RsBosco(int t) {
        this.t = t;
    }

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    boolean correct() {
        return id().index() >= t;
    }

    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            boolean v = in.countOf(true) > in.countOf(false);
            long votes = in.countOf(v);
            if (2 * votes > n() + 3L * t) {
                decide(v);
            }
            x = 2 * votes > n() - t ? v : coin();
        }
    }

    static final class Claims implements Specification<RsBosco> {
        @Override
        public void specify(Spec<RsBosco> spec) {
            spec.constrain("n > 7t", p -> p.t >= 0 && p.n() > 7L * p.t);
            spec.assume(PerRound.allButAtMost(p -> p.t));
            spec.assume(ValueFaults.onlyFirstLie(p -> p.t));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("unanimity", Consensus.unanimity(p -> p.x));
            spec.termination("one step without contention")
                    .from(
                            "the correct hold one value",
                            g -> g.forAll(p -> !p.correct() || p.x) || g.forAll(p -> !p.correct() || !p.x))
                    .when(PerRound.allButAtMost(p -> p.t))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
