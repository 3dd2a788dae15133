package tutorial;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** A first try at consensus: adopt the most frequent value, decide when more than half of all agree. It is wrong. */
// region process
public final class MajorityVote extends DecidingProcess<Integer, Integer> {
    Integer x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }
    // endregion

    // region round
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
            if (2 * in.countOf(x) > n()) {
                decide(x);
            }
        }
    }
    // endregion

    // region claims
    static final class Claims implements Specification<MajorityVote> {
        @Override
        public void specify(Spec<MajorityVote> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
    // endregion
}
