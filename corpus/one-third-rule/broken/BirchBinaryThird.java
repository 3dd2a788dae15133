import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Binary OneThirdRule. */
public final class BirchBinaryThird extends DecidingProcess<Boolean, Boolean> {
    boolean bit;

    @Override protected void init(Boolean input) { bit = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Tally()); }

    final class Tally extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            out.broadcast(bit);
        }
        @Override public void update(Mailbox<Boolean> in) {
            int ones = in.countOf(true);
            int zeros = in.size() - ones;
            if (in.isMajority()) bit = ones > zeros;
            if (3 * ones > 2 * n()) decide(true);
            else if (3 * zeros > 2 * n()) decide(false);
        }
    }

    static final class Claims implements Specification<BirchBinaryThird> {
        @Override public void specify(Spec<BirchBinaryThird> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("validity", Consensus.validity(p -> p.bit));
        }
    }
}
