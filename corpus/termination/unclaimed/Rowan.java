import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule in which the largest value wins, unless more than half of the messages carry one value. */
public final class Rowan extends DecidingProcess<Integer, Integer> {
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
            if (3 * in.size() <= 2 * n()) {
                return;
            }
            Integer best = in.smallestMostOften();
            x = 2 * in.countOf(best) > in.size() ? best : in.max();
            if (3 * in.countOf(x) > 2 * n()) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<Rowan> {
        @Override
        public void specify(Spec<Rowan> spec) {
            spec.invariant(
                    "a quorum backs a decision",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
