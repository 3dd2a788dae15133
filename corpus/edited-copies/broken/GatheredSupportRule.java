package edits;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Copied from OneThirdRule. Supporters are remembered across rounds, so that lost messages delay a decision less.
 */
public final class GatheredSupportRule<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;
    PidSet supporters = PidSet.empty();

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
            x = in.smallestMostOften();
            supporters = supporters.or(in.where(v -> v.equals(x)).senders());
            if (!decided() && 3 * supporters.size() > 2 * n()) {
                decide(x);
            }
        }

        /**
         * Closes early only on a decision. Closing on any two thirds would be as safe, but then processes would hear of
         * different sets for ever and might never come to hold one value.
         */
        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isComplete() || 3 * in.size() > 2 * n() && 3 * in.countOf(in.smallestMostOften()) > 2 * n();
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<GatheredSupportRule<V>> {
        @Override
        public void specify(Spec<GatheredSupportRule<V>> spec) {
            spec.invariant(
                    "a decision has two thirds behind it",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide after two good rounds")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
