import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class TallyOneThird extends DecidingProcess<Integer, Integer> {
    private int x;
    protected void init(Integer v) { x = v; }
    protected List<Round<?>> rounds() { return List.of(new Vote()); }
    class Vote extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.broadcast(x); }
        public void update(Mailbox<Integer> in) {
            int threshold = 2 * n() / 3;
            if (in.size() <= threshold) return;
            Map<Integer, Integer> tally = new HashMap<>();
            for (int v : in) tally.put(v, tally.getOrDefault(v, 0) + 1);
            int best = Integer.MAX_VALUE, most = 0;
            for (Map.Entry<Integer, Integer> e : tally.entrySet()) {
                if (e.getValue() > most || (e.getValue() == most && e.getKey() < best)) {
                    best = e.getKey();
                    most = e.getValue();
                }
            }
            x = best;
            if (most > threshold) decide(x);
        }
    }
    static class Claims implements Specification<TallyOneThird> {
        public void specify(Spec<TallyOneThird> s) { Consensus.claim(s, p -> p.x); }
    }
}
