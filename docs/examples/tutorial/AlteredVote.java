package tutorial;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * A_{T,E,alpha}: OneThirdRule where messages may be altered, its thresholds counting n + 2 alpha processes.
 *
 * <p>Source: M. Biely, J. Widder, B. Charron-Bost, A. Gaillard, M. Hutle, A. Schiper, "Tolerating corrupted
 * communication", PODC 2007, with T = E = 2(n + 2 alpha)/3.
 */
public final class AlteredVote<V extends Comparable<V>> extends DecidingProcess<V, V> {
    @Parameter("so many of the messages that a process receives in a round may be altered")
    final int altered;

    @Parameter("so many the thresholds tolerate")
    final int tolerated;

    V x;

    AlteredVote(int altered, int tolerated) {
        this.altered = altered;
        this.tolerated = tolerated;
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    // region round
    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (3 * in.size() <= 2 * (n() + 2 * tolerated)) {
                return;
            }
            x = in.smallestMostOften();
            if (3 * in.countOf(x) > 2 * (n() + 2 * tolerated)) {
                decide(x);
            }
        }
    }
    // endregion

    static final class Claims<V extends Comparable<V>> implements Specification<AlteredVote<V>> {
        @Override
        public void specify(Spec<AlteredVote<V>> spec) {
            // region assume
            spec.assume(ValueFaults.atMostAltered(p -> p.altered));
            // endregion
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("somebody decides", g -> g.exists(p -> p.decided()));
            spec.termination("all decide")
                    .when(PerRound.complete())
                    .when(ValueFaults.atMostAltered(p -> 0))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.complete())
                    .when(ValueFaults.atMostAltered(p -> 0))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
