package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * OneThirdRule in its earlier form: adopt a value if all but a third of n messages carry it,
 * and the smallest otherwise. Source: Charron-Bost and Schiper, "The Heard-Of Model:
 * Unifying all Benign Failures", 2006.
 */
public final class AllButAThird<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Step());
    }

    final class Step extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (3 * in.size() > 2 * n()) {
                V common = in.smallestMostOften();
                int dissent = in.size() - in.countOf(common);
                if (3 * dissent < n()) {
                    x = common;
                } else {
                    x = in.min();
                }
                if (3 * in.countOf(common) > 2 * n()) {
                    decide(common);
                }
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<AllButAThird<V>> {
        @Override
        public void specify(Spec<AllButAThird<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
