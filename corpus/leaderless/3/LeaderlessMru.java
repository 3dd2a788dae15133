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
 * The leaderless "New Algorithm". Source: Maric, Sprenger and Basin, "Consensus Refined",
 * DSN 2015.
 */
public final class LeaderlessMru extends DecidingProcess<Integer, Integer> {
    record History(int prop, int mruPhase, int mruValue) {}

    int prop;
    int mruPhase = -1;
    int mruValue;
    Integer candidate;

    @Override
    protected void init(Integer input) {
        prop = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new FindSafe(), new Agree(), new Vote());
    }

    final class FindSafe extends Round<History> {
        @Override
        public void send(Outbox<History> out) {
            out.broadcast(new History(prop, mruPhase, mruValue));
        }

        @Override
        public void update(Mailbox<History> in) {
            candidate = null;
            if (!in.isEmpty()) {
                prop = in.min(History::prop);
            }
            if (in.isMajority()) {
                History h = in.maxBy(History::mruPhase);
                candidate = h.mruPhase() >= 0 ? h.mruValue() : prop;
            }
        }
    }

    final class Agree extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (candidate != null) {
                out.broadcast(candidate);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                return;
            }
            int v = in.smallestMostOften();
            if (2 * in.countOf(v) > n()) {
                mruPhase = phase();
                mruValue = v;
            }
        }
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (mruPhase == phase()) {
                out.broadcast(mruValue);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<LeaderlessMru> {
        @Override
        public void specify(Spec<LeaderlessMru> spec) {
            Consensus.claim(spec, p -> p.prop);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(1, 2))
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
