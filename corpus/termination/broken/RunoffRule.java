import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule as a run-off: a voter may transfer its vote to the front runner, and then stands by it. */
public final class RunoffRule extends DecidingProcess<Integer, Integer> {
    int vote;
    boolean transferred;

    @Override
    protected void init(Integer input) {
        vote = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Ballot());
    }

    final class Ballot extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (3 * in.size() > 2 * n()) {
                int frontRunner = in.smallestMostOften();
                if (frontRunner != vote && !transferred) {
                    vote = frontRunner;
                    transferred = true;
                }
                if (3 * in.countOf(frontRunner) > 2 * n()) {
                    decide(frontRunner);
                }
            }
        }
    }

    static final class Claims implements Specification<RunoffRule> {
        @Override
        public void specify(Spec<RunoffRule> spec) {
            Consensus.claim(spec, p -> p.vote);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
