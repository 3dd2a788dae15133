import dev.earshot.specs.*;
import java.util.List;
import java.util.Optional;

/**
 * Chain replication (van Renesse and Schneider, OSDI 2004) on a fixed chain p0 … p(n-1) with lossy links. A history
 * is represented by its length and the value of its last update. Acknowledgements travel back from the tail.
 */
public final class ChainReplicationDraft extends RoundProcess<Integer, Integer> {
    record State(int length, int value) {}

    int request;
    State state = new State(0, 0);
    int acknowledged;

    @Override
    protected void init(Integer input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propagate(), new Acknowledge());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    boolean isHead() {
        return position() == 0;
    }

    boolean isTail() {
        return position() == n() - 1;
    }

    final class Propagate extends Round<State> {
        @Override
        public void send(Outbox<State> out) {
            if (!isTail()) {
                out.send(right(), state);
            }
        }

        @Override
        public void update(Mailbox<State> in) {
            if (isHead()) {
                if (coin()) {
                    state = new State(state.length() + 1, request++);
                }
            } else if (in.has(left()) && in.from(left()).length() > state.length()) {
                state = in.from(left());
            }
            if (isTail()) {
                acknowledged = state.length();
            }
        }
    }

    final class Acknowledge extends Round<Integer> {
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
            spec.property("update propagation", g -> g.forAll(p -> g.forAll(q ->
                    p.position() > q.position() || q.state.length() <= p.state.length())));
            spec.property("acknowledged updates are everywhere", g -> g.forAll(p -> g.forAll(q ->
                    p.acknowledged <= q.state.length())));
            spec.property("same history, same value", g -> g.forAll(p -> g.forAll(q ->
                    p.state.length() != q.state.length() || p.state.value() == q.state.value())));
        }
    }
}
