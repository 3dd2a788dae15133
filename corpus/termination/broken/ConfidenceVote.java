import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule with a confidence counter, in the manner of Snowflake. */
public final class ConfidenceVote<V extends Comparable<V>> extends DecidingProcess<V, V> {
    static final int BETA = 4;

    V preference;
    int confidence;

    @Override
    protected void init(V input) {
        preference = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Poll());
    }

    final class Poll extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(preference);
        }

        @Override
        public void update(Mailbox<V> in) {
            boolean strong = false;
            if (3 * in.size() > 2 * n()) {
                preference = in.smallestMostOften();
                strong = 3 * in.countOf(preference) > 2 * n();
            }
            confidence = strong ? Math.min(confidence + 1, BETA) : 0;
            if (confidence == BETA) {
                decide(preference);
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<ConfidenceVote<V>> {
        @Override
        public void specify(Spec<ConfidenceVote<V>> spec) {
            Consensus.claim(spec, p -> p.preference);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
