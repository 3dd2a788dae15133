import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule that adopts from a majority, and decides on more than three quarters. */
public final class Maple extends DecidingProcess<Integer, Integer> {
    Integer x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isMajority()) {
                return;
            }
            x = in.smallestMostOften();
            if (4 * in.countOf(x) > 3 * n()) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<Maple> {
        @Override
        public void specify(Spec<Maple> spec) {
            spec.invariant(
                    "a quorum backs a decision",
                    g -> g.forAll(p -> !p.decided() || 4 * g.count(q -> q.x.equals(p.decision())) > 3 * g.n()));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
