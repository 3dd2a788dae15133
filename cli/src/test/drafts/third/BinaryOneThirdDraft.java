import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Binary OneThirdRule. */
public class BinaryOneThirdDraft extends DecidingProcess<Boolean, Boolean> {
    boolean bit;
    protected void init(Boolean v) { bit = v; }
    class Vote extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.broadcast(bit); }
        public void update(Mailbox<Boolean> in) {
            int[] votes = new int[2];
            for (boolean b : in) votes[b ? 1 : 0]++;
            double threshold = 2.0 * n() / 3;
            if (in.size() > threshold) bit = votes[1] > votes[0];
            if (Math.max(votes[0], votes[1]) > threshold) decide(bit);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    static final class Claims implements Specification<BinaryOneThirdDraft> {
        public void specify(Spec<BinaryOneThirdDraft> spec) {
            Consensus.claim(spec, p -> p.bit);
            spec.invariant("locked", g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.bit)) > 2 * g.n()));
        }
    }
}
