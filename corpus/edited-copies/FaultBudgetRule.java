package edits;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Copied from OneThirdRule. Both thresholds are n - f, for a parameter f with 3f below n.
 */
public final class FaultBudgetRule<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;

    @Parameter("how many processes may crash")
    final int f;

    public FaultBudgetRule(int f) {
        this.f = f;
    }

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
            if (in.size() < n() - f) {
                return;
            }
            x = in.smallestMostOften();
            if (in.countOf(x) >= n() - f) {
                decide(x);
            }
        }

        /**
         * Closes early only on a decision. Closing on any n - f would be as safe, but then processes would hear of
         * different sets for ever and might never come to hold one value.
         */
        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isComplete() || in.size() >= n() - f && in.countOf(in.smallestMostOften()) >= n() - f;
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<FaultBudgetRule<V>> {
        @Override
        public void specify(Spec<FaultBudgetRule<V>> spec) {
            spec.constrain("0 <= 3f < n", p -> 0 <= p.f && p.f < p.n() && 3 * p.f < p.n());
            spec.invariant(
                    "a decision has n - f behind it",
                    g -> g.forAll(p -> !p.decided() || g.count(q -> q.x.equals(p.decision())) >= g.n() - p.f));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide after two good rounds")
                    .when(PerRound.uniform())
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
