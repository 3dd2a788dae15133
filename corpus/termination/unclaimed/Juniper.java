import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** A cautious OneThirdRule: a process decides when it has seen two thirds agree in several rounds in a row. */
public final class Juniper extends DecidingProcess<Integer, Integer> {
    static final int STABLE = 3;

    Integer x;
    int streak;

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
                streak = 0;
                return;
            }
            x = in.smallestMostOften();
            if (3 * in.countOf(x) <= 2 * n()) {
                streak = 0;
                return;
            }
            if (streak < STABLE) {
                streak++;
            }
            if (streak >= STABLE) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<Juniper> {
        @Override
        public void specify(Spec<Juniper> spec) {
            spec.invariant(
                    "a quorum backs a decision",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
