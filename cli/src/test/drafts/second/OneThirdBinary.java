import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class OneThirdBinary extends DecidingProcess<Boolean, Boolean> {
    boolean x;
    @Override protected void init(Boolean v) { x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
    class Vote extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Boolean> in) {
            int[] count = new int[2];
            for (boolean b : in) count[b ? 1 : 0]++;
            int quorum = Math.floorDiv(2 * n(), 3) + 1;
            if (count[0] + count[1] < quorum) return;
            x = count[1] > count[0];
            if (Math.max(count[0], count[1]) >= quorum) decide(x);
        }
    }
    static final class Claims implements Specification<OneThirdBinary> {
        @Override public void specify(Spec<OneThirdBinary> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
