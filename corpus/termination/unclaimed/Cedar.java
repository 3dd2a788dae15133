import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule with less flapping: a process settles on a value that it has seen an absolute majority hold. */
public final class Cedar extends DecidingProcess<Integer, Integer> {
    Integer x;
    boolean settled;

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
            if (!settled) {
                x = best;
                settled = 2 * in.countOf(best) > n();
            }
            if (3 * in.countOf(best) > 2 * n()) {
                x = best;
                decide(best);
            }
        }
    }

    static final class Claims implements Specification<Cedar> {
        @Override
        public void specify(Spec<Cedar> spec) {
            spec.invariant(
                    "a quorum backs a decision",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
