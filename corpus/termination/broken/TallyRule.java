import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule with an explicit quorum size, and a loop that counts the supporters. */
public final class TallyRule extends DecidingProcess<Integer, Integer> {
    int choice;

    @Override
    protected void init(Integer input) {
        choice = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tally());
    }

    int quorum() {
        return 2 * n() / 3 + 1;
    }

    final class Tally extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(choice);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() < quorum()) {
                return;
            }
            choice = in.smallestMostOften();
            int supporters = 0;
            for (int vote : in) {
                if (vote == choice) {
                    supporters++;
                }
            }
            if (supporters >= quorum()) {
                decide(choice);
            }
        }
    }

    static final class Claims implements Specification<TallyRule> {
        @Override
        public void specify(Spec<TallyRule> spec) {
            Consensus.claim(spec, p -> p.choice);
            spec.termination("all decide")
                    .when(PerRound.uniform())
                    .when("each hears a quorum", g -> g.forAll(p -> g.heardCount(p) >= p.quorum()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
