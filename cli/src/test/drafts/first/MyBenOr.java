import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class MyBenOr extends DecidingProcess<Boolean, Boolean> {
    static final int UNKNOWN = 2;
    int x, proposal = UNKNOWN;
    protected void init(Boolean v) { x = v ? 1 : 0; }
    protected List<Round<?>> rounds() { return List.of(new Report(), new Ratify()); }
    static int[] histogram(Iterable<Integer> values) {
        int[] c = new int[3];
        for (int v : values) c[v]++;
        return c;
    }
    class Report extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.broadcast(x); }
        public void update(Mailbox<Integer> in) {
            int[] c = histogram(in);
            proposal = UNKNOWN;
            for (int b = 0; b < 2; b++) if (c[b] > n() / 2) proposal = b;
        }
    }
    class Ratify extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.broadcast(proposal); }
        public void update(Mailbox<Integer> in) {
            int[] c = histogram(in);
            x = c[0] > 0 ? 0 : c[1] > 0 ? 1 : coin() ? 1 : 0;
            if (c[x] > (n() - 1) / 2) decide(x == 1);
        }
    }
    static class Claims implements Specification<MyBenOr> {
        public void specify(Spec<MyBenOr> s) {
            s.assume(dev.earshot.specs.heardof.PerRound.moreThan(1, 2));
            Consensus.claim(s, p -> p.x == 1);
        }
    }
}
