import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * Chain replication (van Renesse and Schneider, OSDI 2004), in one configuration with lossy links. Process 0 is the
 * head and process n - 1 the tail. The head numbers the updates, so a history is represented by its length.
 */
public final class ChainReplicationDraft extends RoundProcess<Integer, Integer> {
    int history;
    int acknowledged;

    @Override
    protected void init(Integer input) {}

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    boolean isHead() {
        return id().index() == 0;
    }

    boolean isTail() {
        return id().index() == n() - 1;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Forward(), new Ack());
    }

    final class Forward extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (!isTail()) {
                out.send(right(), history);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (isHead()) {
                if (coin()) {
                    history++; // a client's update
                }
            } else if (in.has(left())) {
                history = Math.max(history, in.from(left()));
            }
            if (isTail()) {
                acknowledged = history;
            }
        }
    }

    final class Ack extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (!isHead()) {
                out.send(left(), acknowledged);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!isTail() && in.has(right())) {
                acknowledged = Math.max(acknowledged, in.from(right()));
            }
        }
    }

    static final class Claims implements Specification<ChainReplicationDraft> {
        @Override
        public void specify(Spec<ChainReplicationDraft> spec) {
            spec.property("update propagation",
                    g -> g.forAll(p -> g.forAll(q -> p.id().index() > q.id().index() || q.history <= p.history)));
            spec.property("an acknowledged update is on every server",
                    g -> g.forAll(p -> g.forAll(q -> p.acknowledged <= q.history)));
        }
    }
}
