package dev.earshot.log.store;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;

/** OneThirdRule with its vote in a list that two fields hold. A frozen store has its states, so it never changes. */
public final class AliasedVotes<V extends Comparable<V>> extends DecidingProcess<V, V> {
    List<V> written = new ArrayList<>();
    List<V> read = new ArrayList<>();

    public AliasedVotes() {}

    @Override
    protected void init(V input) {
        read = written;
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

    static final class Claims<V extends Comparable<V>> implements Specification<AliasedVotes<V>> {
        @Override
        public void specify(Spec<AliasedVotes<V>> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
        }
    }
}
