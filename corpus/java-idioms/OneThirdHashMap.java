import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class OneThirdHashMap extends DecidingProcess<Integer, Integer> {
    int x;
    @Override protected void init(Integer v) { x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
    class Vote extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Integer> in) {
            if (in.size() <= 2 * n() / 3) return;
            Map<Integer, Integer> tally = new HashMap<>();
            for (int v : in) tally.put(v, tally.getOrDefault(v, 0) + 1);
            int best = Integer.MAX_VALUE, bestCount = 0;
            for (Map.Entry<Integer, Integer> e : tally.entrySet()) {
                if (e.getValue() > bestCount || (e.getValue() == bestCount && e.getKey() < best)) {
                    best = e.getKey();
                    bestCount = e.getValue();
                }
            }
            x = best;
            if (bestCount > 2 * n() / 3) decide(x);
        }
    }
    static final class Claims implements Specification<OneThirdHashMap> {
        @Override public void specify(Spec<OneThirdHashMap> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
