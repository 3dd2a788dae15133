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

/** OneThirdRule, with the false claim that one uniform round lets all decide. */
public final class UniformVote extends DecidingProcess<Integer, Integer> {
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

    static final class Claims implements Specification<UniformVote> {
        @Override
        public void specify(Spec<UniformVote> spec) {
            Consensus.claim(spec, p -> p.x);
            // region termination
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
            // endregion
        }
    }
}
