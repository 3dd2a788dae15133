import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule with quorums of n - f. */
public final class Alder extends DecidingProcess<Integer, Integer> {
    Integer x;

    @Parameter("the number of processes that a quorum may lack")
    final int f;

    public Alder(int f) {
        this.f = f;
    }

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
            if (in.size() < n() - f) {
                return;
            }
            x = in.smallestMostOften();
            if (in.countOf(x) >= n() - f) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<Alder> {
        @Override
        public void specify(Spec<Alder> spec) {
            spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.invariant(
                    "a quorum backs a decision",
                    g -> g.forAll(p -> !p.decided() || g.count(q -> q.x.equals(p.decision())) >= g.n() - p.f));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
