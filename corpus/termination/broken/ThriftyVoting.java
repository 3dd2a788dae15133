import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** LastVoting that saves writes: an acceptor stores a proposal only if it does not have it yet. */
public final class ThriftyVoting<V> extends CoordinatedProcess<V, V> {
    record Stored<V>(V x, int ts) {}

    record Written() {}

    V x;
    int ts;
    V vote;
    boolean commit;
    boolean ready;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Store(), new Acknowledge(), new Decide());
    }

    private boolean alreadyStored(V value) {
        return ts > 0 && x.equals(value);
    }

    final class Collect extends ToCoordinator<Stored<V>> {
        @Override
        public void send(Outbox<Stored<V>> out) {
            out.send(coord(), new Stored<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stored<V>> in) {
            if (id() == coord() && in.isMajority()) {
                vote = in.maxBy(Stored::ts).x();
                commit = true;
            }
        }
    }

    final class Store extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (commit) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord()) && !alreadyStored(in.from(coord()))) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Written> {
        @Override
        public void send(Outbox<Written> out) {
            if (ts == phase() + 1) {
                out.send(coord(), new Written());
            }
        }

        @Override
        public void update(Mailbox<Written> in) {
            ready = commit && in.isMajority();
        }
    }

    final class Decide extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ready) {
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

    static final class Claims<V> implements Specification<ThriftyVoting<V>> {
        @Override
        public void specify(Spec<ThriftyVoting<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
