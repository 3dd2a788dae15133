package examples;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule after one exchange, in which each process takes the smallest input that it hears. */
public final class WarmStart extends DecidingProcess<Integer, Integer> {
    int x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Align());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    /** Safe only as an opening: after a decision, a small value could displace the decided one. */
    final class Align extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                x = in.min();
            }
        }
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
            x = in.smallestMostOften();
            if (3 * in.countOf(x) > 2 * n()) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<WarmStart> {
        @Override
        public void specify(Spec<WarmStart> spec) {
            spec.invariant(
                    "a decision has two thirds behind it",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.decidesByMajority();
        }
    }
}
