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
 * OneThirdRule, changed: the round is split in two, one that adopts a value and one that checks for a decision.
 *
 * @param <V> the values
 */
public final class TwoStepRule<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Adopt(), new Check());
    }

    boolean twoThirds(int count) {
        return 3 * count > 2 * n();
    }

    final class Adopt extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (twoThirds(in.size())) {
                x = in.smallestMostOften();
            }
        }
    }

    final class Check extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (twoThirds(in.countOf(x))) {
                decide(x);
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isComplete() || twoThirds(in.countOf(x));
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<TwoStepRule<V>> {
        @Override
        public void specify(Spec<TwoStepRule<V>> spec) {
            spec.invariant(
                    "a decision has two thirds behind it",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide after two good rounds")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided())
                    .tolerates("fewer than n/3");
            spec.decidesByMajority();
        }
    }
}
