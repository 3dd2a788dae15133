import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;

/**
 * OneThirdRule that waits for more than three quarters, and decides on more than three fifths. It is wrong twice:
 * rounds with two thirds need not end the wait, and in larger groups a decided value can be outvoted.
 */
public final class ThreeQuarterRule extends DecidingProcess<Integer, Integer> {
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
            if (4 * in.size() > 3 * n()) {
                x = in.smallestMostOften();
                if (5 * in.countOf(x) > 3 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<ThreeQuarterRule> {
        @Override
        public void specify(Spec<ThreeQuarterRule> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.termination("all decide after two good rounds")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)))
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
