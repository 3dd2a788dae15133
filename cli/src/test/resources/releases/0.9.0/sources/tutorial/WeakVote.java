package tutorial;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** UniformVote of the manual, with good rounds that are too weak for its termination. */
public final class WeakVote extends DecidingProcess<Integer, Integer> {
    int x;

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
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<WeakVote> {
        @Override
        public void specify(Spec<WeakVote> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
