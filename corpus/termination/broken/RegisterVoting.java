import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/** LastVoting over a register that holds a value with its ballot. Acceptors tell all learners directly. */
public final class RegisterVoting<V> extends CoordinatedProcess<V, V> {
    record Cell<V>(int ballot, V value) {}

    Cell<V> cell;
    Optional<V> pick = Optional.empty();

    @Override
    protected void init(V input) {
        cell = new Cell<>(-1, input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Promise(), new Accept(), new Learn());
    }

    final class Promise extends ToCoordinator<Cell<V>> {
        @Override
        public void send(Outbox<Cell<V>> out) {
            out.send(coord(), cell);
        }

        @Override
        public void update(Mailbox<Cell<V>> in) {
            if (2 * in.size() > n()) {
                pick = Optional.of(in.maxBy(Cell::ballot).value());
            }
        }
    }

    final class Accept extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (pick.isPresent()) {
                out.broadcast(pick.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                cell = new Cell<>(phase(), in.from(coord()));
            }
            pick = Optional.empty();
        }
    }

    final class Learn extends Round<Cell<V>> {
        @Override
        public void send(Outbox<Cell<V>> out) {
            out.broadcast(cell);
        }

        @Override
        public void update(Mailbox<Cell<V>> in) {
            Mailbox<Cell<V>> current = in.where(c -> c.ballot() == phase());
            if (current.isMajority()) {
                decide(current.any().value());
            }
        }
    }

    static final class Claims<V> implements Specification<RegisterVoting<V>> {
        @Override
        public void specify(Spec<RegisterVoting<V>> spec) {
            Consensus.claim(spec, p -> p.cell.value());
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when("a majority hears the coordinator", g -> 2 * g.count(p -> g.heard(p, g.at(p.coord()))) > g.n())
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
