import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule with separate thresholds for adopting and for deciding. */
public final class TwoThresholds extends DecidingProcess<Integer, Integer> {
    final int adoptAt, decideAt;
    Integer estimate;

    public TwoThresholds(int adoptAt, int decideAt) {
        this.adoptAt = adoptAt;
        this.decideAt = decideAt;
    }

    @Override protected void init(Integer input) { estimate = input; }

    @Override protected List<Round<?>> rounds() { return List.of(new Exchange()); }

    final class Exchange extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(estimate); }

        @Override public void update(Mailbox<Integer> in) {
            int heard = in.size();
            if (heard == 0) return;
            Integer favourite = in.smallestMostOften();
            if (heard >= adoptAt) estimate = favourite;
            if (in.countOf(favourite) >= decideAt) decide(favourite);
        }
    }

    static final class Claims implements Specification<TwoThresholds> {
        @Override public void specify(Spec<TwoThresholds> spec) {
            spec.constrain("thresholds are in 1..n",
                    p -> p.adoptAt >= 1 && p.adoptAt <= p.n() && p.decideAt >= 1 && p.decideAt <= p.n());
            spec.constrain("adoptAt + 2 decideAt > 2n", p -> p.adoptAt + 2 * p.decideAt > 2 * p.n());
            Consensus.claim(spec, p -> p.estimate);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
