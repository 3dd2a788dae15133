package library;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;

/** The one-third rule for the slots of a log. It writes its vote to a list, and reads it through an alias. */
public final class Remembering<V extends Comparable<V>> extends DecidingProcess<V, V> {
    List<V> written = new ArrayList<>();
    List<V> read = written;

    @Override
    protected void init(V input) {
        written.add(input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(read.get(0));
        }

        @Override
        public void update(Mailbox<V> in) {
            if (3 * in.size() > 2 * n()) {
                written.set(0, in.smallestMostOften());
                if (3 * in.countOf(read.get(0)) > 2 * n()) {
                    decide(read.get(0));
                }
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<Remembering<V>> {
        @Override
        public void specify(Spec<Remembering<V>> spec) {
            Consensus.claim(spec, p -> p.read.get(0));
        }
    }
}
