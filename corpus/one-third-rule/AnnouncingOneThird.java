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
 * OneThirdRule with a second round that spreads decisions. Adapted from Charron-Bost and
 * Schiper, "The Heard-Of model", 2009.
 */
public final class AnnouncingOneThird extends DecidingProcess<Integer, Integer> {
    int x;
    boolean done;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Announce());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            int quorum = 2 * n() / 3 + 1;
            if (done || in.size() < quorum) {
                return;
            }
            x = in.smallestMostOften();
            if (in.countOf(x) >= quorum) {
                done = true;
                decide(x);
            }
        }
    }

    final class Announce extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (done) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!done && !in.isEmpty()) {
                x = in.any();
                done = true;
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<AnnouncingOneThird> {
        @Override
        public void specify(Spec<AnnouncingOneThird> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
