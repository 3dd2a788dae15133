import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule in which a process that has decided passes on its result instead of voting. */
public final class RelayRule extends DecidingProcess<Integer, Integer> {
    record Note(int value, boolean result) {}

    int estimate;

    @Override
    protected void init(Integer input) {
        estimate = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Note> {
        @Override
        public void send(Outbox<Note> out) {
            out.broadcast(new Note(estimate, decided()));
        }

        @Override
        public void update(Mailbox<Note> in) {
            if (decided()) {
                return;
            }
            if (in.exists(Note::result)) {
                estimate = in.any(Note::result).value();
                decide(estimate);
            } else if (3 * in.size() > 2 * n()) {
                estimate = in.smallestMostOften(m -> m.value());
                if (3 * in.count(m -> m.value() == estimate) > 2 * n()) {
                    decide(estimate);
                }
            }
        }
    }

    static final class Claims implements Specification<RelayRule> {
        @Override
        public void specify(Spec<RelayRule> spec) {
            Consensus.claim(spec, p -> p.estimate);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
