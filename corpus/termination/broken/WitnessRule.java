import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule in which those who have decided act as witnesses. A third of the group is believed. */
public final class WitnessRule<V extends Comparable<V>> extends DecidingProcess<V, V> {
    enum Kind { VOTE, WITNESS }

    record Message<V>(Kind kind, V value) {}

    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Message<V>> {
        @Override
        public void send(Outbox<Message<V>> out) {
            out.broadcast(new Message<>(decided() ? Kind.WITNESS : Kind.VOTE, x));
        }

        @Override
        public void update(Mailbox<Message<V>> in) {
            if (decided()) {
                return;
            }
            Mailbox<Message<V>> witnesses = in.where(m -> m.kind() == Kind.WITNESS);
            Mailbox<Message<V>> votes = in.where(m -> m.kind() == Kind.VOTE);
            if (3 * witnesses.size() >= n()) {
                x = witnesses.any().value();
                decide(x);
            } else if (3 * votes.size() > 2 * n()) {
                x = votes.smallestMostOften(m -> m.value());
                if (3 * votes.count(m -> m.value().equals(x)) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<WitnessRule<V>> {
        @Override
        public void specify(Spec<WitnessRule<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
