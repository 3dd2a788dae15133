package library;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Decides the smallest value that it hears, which breaks agreement. */
public final class Rash<V> extends DecidingProcess<V, V> {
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
        public void update(Mailbox<V> in) {
            if (!in.isEmpty() && !decided()) {
                decide(in.smallestMostOften());
            }
        }
    }

    static final class Claims<V> implements Specification<Rash<V>> {
        @Override
        public void specify(Spec<Rash<V>> spec) {
            spec.property("agreement", Consensus.agreement());
        }
    }
}
