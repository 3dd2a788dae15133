package library;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Decides the value of a majority, and tosses a coin if it hears nobody. A toss can break its invariant. */
public final class Tossing extends DecidingProcess<Integer, Integer> {
    int x;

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
            if (in.size() == 0) {
                x = coin() ? 1 : 0;
                return;
            }
            x = in.smallestMostOften();
            if (2 * in.countOf(x) > n()) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<Tossing> {
        @Override
        public void specify(Spec<Tossing> spec) {
            spec.invariant("positive", g -> g.forAll(p -> p.x > 0));
            spec.property("agreement", Consensus.agreement());
        }
    }
}
