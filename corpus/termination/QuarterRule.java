import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule with other thresholds: adopt from a majority, decide on three quarters. */
public final class QuarterRule<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;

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
            if (in.isMajority()) {
                x = in.smallestMostOften();
                if (4 * in.countOf(x) > 3 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<QuarterRule<V>> {
        @Override
        public void specify(Spec<QuarterRule<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(1, 2))
                    .then()
                    .when(PerRound.moreThan(3, 4))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
