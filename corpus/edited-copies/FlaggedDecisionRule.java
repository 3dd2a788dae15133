package edits;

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
 * Copied from OneThirdRule. Messages say whether the sender has decided; one such message suffices to decide.
 */
public final class FlaggedDecisionRule<V extends Comparable<V>> extends DecidingProcess<V, V> {
    record Estimate<V>(V x, boolean done) {}

    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Estimate<V>> {
        @Override
        public void send(Outbox<Estimate<V>> out) {
            out.broadcast(new Estimate<>(x, decided()));
        }

        @Override
        public void update(Mailbox<Estimate<V>> in) {
            if (in.exists(Estimate::done)) {
                x = in.any(Estimate::done).x();
                decide(x);
                return;
            }
            if (3 * in.size() <= 2 * n()) {
                return;
            }
            x = in.smallestMostOften(Estimate::x);
            if (3 * in.count(m -> m.x().equals(x)) > 2 * n()) {
                decide(x);
            }
        }

        /**
         * Closes early only on a decision. Closing on any two thirds would be as safe, but then processes would hear of
         * different sets for ever and might never come to hold one value.
         */
        @Override
        public boolean enough(Mailbox<Estimate<V>> in) {
            return in.isComplete() || in.exists(Estimate::done);
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<FlaggedDecisionRule<V>> {
        @Override
        public void specify(Spec<FlaggedDecisionRule<V>> spec) {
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
