package library;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** The one-third rule with all its lemmas, and an {@code enough} of which the verifier warns. */
public final class Eager<V> extends DecidingProcess<V, V> {
    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return 3 * in.size() > 2 * n();
        }

        @Override
        public void update(Mailbox<V> in) {
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims<V> implements Specification<Eager<V>> {
        @Override
        public void specify(Spec<Eager<V>> spec) {
            spec.invariant(
                    "backed",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            spec.property("agreement", Consensus.agreement());
            spec.termination("all decide")
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then("all have decided", Consensus.allDecided());
            spec.afterGoodRound("all decide", 1, "one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))));
        }
    }
}
