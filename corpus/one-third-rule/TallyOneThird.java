package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * OneThirdRule for two values, with ties going to false. Source: Charron-Bost and Schiper,
 * "The Heard-Of model", 2009.
 */
public final class TallyOneThird extends DecidingProcess<Boolean, Boolean> {
    boolean bit;

    @Override
    protected void init(Boolean input) {
        bit = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tally());
    }

    final class Tally extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(bit);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            int yes = 0;
            int no = 0;
            for (boolean b : in) {
                if (b) {
                    yes++;
                } else {
                    no++;
                }
            }
            if (3 * (yes + no) > 2 * n()) {
                bit = yes > no;
            }
            if (3 * Math.max(yes, no) > 2 * n()) {
                decide(bit);
            }
        }
    }

    static final class Claims implements Specification<TallyOneThird> {
        @Override
        public void specify(Spec<TallyOneThird> spec) {
            Consensus.claim(spec, p -> p.bit);
            spec.termination("all decide")
                    .when(PerRound.uniform())
                    .when(PerRound.moreThan(2, 3))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
