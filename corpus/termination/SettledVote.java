import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule in which a process does not decide right after it has changed its mind. */
public final class SettledVote extends DecidingProcess<Integer, Integer> {
    Integer x;
    boolean justChanged;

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
            boolean settled = !justChanged;
            justChanged = false;
            if (3 * in.size() <= 2 * n()) {
                return;
            }
            Integer winner = in.smallestMostOften();
            if (!winner.equals(x)) {
                x = winner;
                justChanged = true;
            } else if (settled && 3 * in.countOf(winner) > 2 * n()) {
                decide(winner);
            }
        }
    }

    static final class Claims implements Specification<SettledVote> {
        @Override
        public void specify(Spec<SettledVote> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
