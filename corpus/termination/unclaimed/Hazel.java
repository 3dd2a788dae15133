import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule with a farewell: a process announces its decision in the next round, and then saves its messages. */
public final class Hazel extends DecidingProcess<Integer, Integer> {
    record Ballot(Integer x, boolean done) {}

    Integer x;
    boolean announced;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            if (!announced) {
                out.broadcast(new Ballot(x, decided()));
            }
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            if (decided()) {
                announced = true;
                return;
            }
            if (in.exists(Ballot::done)) {
                x = in.any(Ballot::done).x();
                decide(x);
            } else if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften(m -> m.x());
                if (3 * in.count(m -> m.x().equals(x)) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<Hazel> {
        @Override
        public void specify(Spec<Hazel> spec) {
            spec.invariant(
                    "a quorum backs a decision",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            spec.invariant(
                    "who has decided holds the decision",
                    g -> g.forAll(p -> !p.decided() || p.x.equals(p.decision())));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
