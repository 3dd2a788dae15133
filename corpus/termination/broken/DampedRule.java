import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/** OneThirdRule with hysteresis: a value is adopted when it has won two tallies in a row. */
public final class DampedRule<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;
    Optional<V> lastWinner = Optional.empty();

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
            if (3 * in.size() <= 2 * n()) {
                return;
            }
            V winner = in.smallestMostOften();
            if (3 * in.countOf(winner) > 2 * n()) {
                x = winner;
                decide(winner);
            } else if (lastWinner.isPresent() && lastWinner.get().equals(winner)) {
                x = winner;
            }
            lastWinner = Optional.of(winner);
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<DampedRule<V>> {
        @Override
        public void specify(Spec<DampedRule<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
