import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class MyFloodSet extends DecidingProcess<Integer, Integer> {
    static final int F = 1;
    int input;
    Set<Integer> known = new TreeSet<>();
    protected void init(Integer v) { input = v; known.add(v); }
    protected List<Round<?>> rounds() { return List.of(new Flood()); }
    class Flood extends Round<Set<Integer>> {
        public void send(Outbox<Set<Integer>> out) { out.broadcast(Set.copyOf(known)); }
        public void update(Mailbox<Set<Integer>> in) {
            for (Set<Integer> w : in) known.addAll(w);
            if (round() == F + 1) decide(Collections.min(known));
        }
    }
    static class Claims implements Specification<MyFloodSet> {
        public void specify(Spec<MyFloodSet> s) { Consensus.claim(s, p -> p.input); }
    }
}
