package dev.earshot.specs.toy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * LastVoting whose first phase collects nothing. The inherited {@code enough} of that round waits for a majority all the same.
 *
 * @param <V> the values
 */
public class ToyIdleVoting<V> extends CoordinatedProcess<V, V> {
    record Stamped<V>(V x, int ts) {}

    V x;
    int ts;
    V vote;
    boolean commit;
    boolean ready;

    /** A process that has not begun. */
    public ToyIdleVoting() {}

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    class Collect extends ToCoordinator<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            if (phase() > 0) {
                out.send(coord(), new Stamped<>(x, ts));
            }
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id() == coord() && (phase() == 0 || in.isMajority())) {
                vote = phase() == 0 ? x : in.maxBy(Stamped::ts).x();
                commit = true;
            }
        }
    }

    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord() && commit) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase() + 1) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (id() == coord() && in.isMajority()) {
                ready = true;
            }
        }
    }

    final class Decide extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord() && ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            commit = false;
            ready = false;
        }
    }

    /** Its first round has an {@code enough} of its own, which also waits for a majority. */
    public static final class Overriding<V> extends ToyIdleVoting<V> {
        /** A process that has not begun. */
        public Overriding() {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new OwnCollect(), new Propose(), new Acknowledge(), new Decide());
        }

        final class OwnCollect extends Collect {
            @Override
            public boolean enough(Mailbox<Stamped<V>> in) {
                return id() != coord() || in.isMajority();
            }
        }
    }

    /** It begins each phase with a round of either other kind, in which nobody sends. */
    public static final class Pausing<V> extends ToyIdleVoting<V> {
        /** A process that has not begun. */
        public Pausing() {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pause(), new Listen(), new Collect(), new Propose(), new Acknowledge(), new Decide());
        }

        final class Pause extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }

        final class Listen extends FromCoordinator<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    static final class Claims<V> implements Specification<ToyIdleVoting<V>> {
        @Override
        public void specify(Spec<ToyIdleVoting<V>> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
