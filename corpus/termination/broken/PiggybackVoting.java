import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** LastVoting without a round for the decision: as in Raft, the commit mark travels with a proposal. */
public final class PiggybackVoting<V> extends CoordinatedProcess<V, V> {
    record Entry<V>(V value, int term) {}

    record Append<V>(V value, boolean committed) {}

    V x;
    int term;
    V next;
    boolean committed;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Report(), new Replicate(), new Echo());
    }

    final class Report extends ToCoordinator<Entry<V>> {
        @Override
        public void send(Outbox<Entry<V>> out) {
            out.send(coord(), new Entry<>(x, term));
        }

        @Override
        public void update(Mailbox<Entry<V>> in) {
            if (id() == coord() && in.isMajority()) {
                next = in.maxBy(Entry::term).value();
            }
        }
    }

    final class Replicate extends FromCoordinator<Append<V>> {
        @Override
        public void send(Outbox<Append<V>> out) {
            if (next != null) {
                out.broadcast(new Append<>(next, committed));
            }
        }

        @Override
        public void update(Mailbox<Append<V>> in) {
            next = null;
            if (!in.has(coord())) {
                return;
            }
            Append<V> append = in.from(coord());
            x = append.value();
            term = phase() + 1;
            if (append.committed()) {
                decide(x);
            }
        }
    }

    final class Echo extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (term == phase() + 1) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            committed = committed || in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<PiggybackVoting<V>> {
        @Override
        public void specify(Spec<PiggybackVoting<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
