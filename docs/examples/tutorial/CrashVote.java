package tutorial;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule for an operator who says how many processes may crash. */
public final class CrashVote extends DecidingProcess<Integer, Integer> {
    // region parameter
    final int f;
    int quorum;
    Integer x;

    public CrashVote(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        quorum = n() - f;
        x = input;
    }
    // endregion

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
            if (in.size() < quorum) {
                return;
            }
            x = in.smallestMostOften();
            if (in.countOf(x) >= quorum) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<CrashVote> {
        @Override
        public void specify(Spec<CrashVote> spec) {
            // region constrain
            spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
            // endregion
            Consensus.claim(spec, p -> p.x);
        }
    }
}
