// A modified copy of OneThirdRule from Earshot 0.10.0, Apache License 2.0.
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
 * OneThirdRule, changed: a majority heard suffices to adopt a value, and a decision needs more than three quarters.
 *
 * @param <V> the values
 */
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
            if (!in.isMajority()) {
                return;
            }
            x = in.smallestMostOften();
            if (4 * in.countOf(x) > 3 * n()) {
                decide(x);
            }
        }

        /**
         * Closes early only on a decision. Closing on any majority would be as safe, but then processes would hear of
         * different sets for ever and might never come to hold one value.
         */
        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isComplete() || in.isMajority() && 4 * in.countOf(in.smallestMostOften()) > 3 * n();
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<QuarterRule<V>> {
        @Override
        public void specify(Spec<QuarterRule<V>> spec) {
            spec.invariant(
                    "a decision has three quarters behind it",
                    g -> g.forAll(p -> !p.decided() || 4 * g.count(q -> q.x.equals(p.decision())) > 3 * g.n()));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide after two good rounds")
                    .when(PerRound.uniformMoreThan(1, 2))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.moreThan(3, 4))
                    .then("all have decided", Consensus.allDecided())
                    .tolerates("fewer than n/4");
            spec.decidesByMajority();
        }
    }
}
