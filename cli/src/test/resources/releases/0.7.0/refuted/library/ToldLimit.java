package library;

import dev.earshot.specs.*;
import java.util.*;

/** OneThirdRule on a price. A process accepts no price above its own input, and telling is allowed. */
public final class ToldLimit extends DecidingProcess<Integer, Integer> {
    int x;
    int limit;

    @Override
    protected void init(Integer input) {
        x = input;
        limit = input;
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
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n() && x <= limit) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<ToldLimit> {
        @Override
        public void specify(Spec<ToldLimit> spec) {
            spec.invariant("locked", g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
            spec.invariant("within the limit", g -> g.forAll(p -> !p.decided() || p.decision() <= p.limit));
            Consensus.claim(spec, p -> p.x);
            spec.allowTelling();
        }
    }
}
