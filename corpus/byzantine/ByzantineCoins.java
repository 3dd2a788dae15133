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
 * Protocol B, randomized Byzantine agreement. Source: Ben-Or, "Another Advantage of Free
 * Choice", PODC 1983.
 */
public final class ByzantineCoins extends DecidingProcess<Boolean, Boolean> {
    record Second(boolean value, boolean marked) {}

    boolean x;
    Second next = new Second(false, false);

    @Parameter("Byzantine processes")
    final int t;

    public ByzantineCoins(int t) {
        this.t = t;
    }

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new One(), new Two());
    }

    final class One extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            boolean v = in.countOf(true) > in.countOf(false);
            next = new Second(v, 2 * in.countOf(v) > n() + t);
        }
    }

    final class Two extends Round<Second> {
        @Override
        public void send(Outbox<Second> out) {
            out.broadcast(next);
        }

        @Override
        public void update(Mailbox<Second> in) {
            int ones = in.count(m -> m.marked() && m.value());
            int zeros = in.count(m -> m.marked() && !m.value());
            if (ones > t) {
                x = true;
            } else if (zeros > t) {
                x = false;
            } else {
                x = coin();
            }
            if (2 * (x ? ones : zeros) > n() + t) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<ByzantineCoins> {
        @Override
        public void specify(Spec<ByzantineCoins> spec) {
            spec.constrain("n > 5t", p -> p.t >= 0 && p.n() > 5 * p.t);
            spec.assume(PerRound.allButAtMost(p -> p.t));
            spec.assume(ValueFaults.onlyFirstLie(p -> p.t));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("unanimity", Consensus.unanimity(p -> p.x));
            spec.reachable("somebody decides", Consensus.someDecided());
        }
    }
}
