package examples;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule on a price. A process accepts no price above its own input. */
public final class PriceLimit extends DecidingProcess<Integer, Integer> {
    int x;
    int limit;

    @Override
    protected void init(Integer input) {
        x = input;
        limit = input;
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
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n() && x <= limit) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<PriceLimit> {
        @Override
        public void specify(Spec<PriceLimit> spec) {
            spec.invariant(
                    "a decision has two thirds behind it",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
            // region claims
            spec.invariant(
                    "nobody accepts more than its limit", g -> g.forAll(p -> !p.decided() || p.decision() <= p.limit));
            Consensus.claim(spec, p -> p.x);
            // endregion
        }
    }
}
