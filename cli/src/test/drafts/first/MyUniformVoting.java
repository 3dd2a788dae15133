import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class MyUniformVoting extends DecidingProcess<Integer, Integer> {
    record Pair(int x, Integer vote) {}
    int x;
    Integer vote;
    protected void init(Integer v) { x = v; }
    protected List<Round<?>> rounds() { return List.of(new First(), new Second()); }
    class First extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.broadcast(x); }
        public void update(Mailbox<Integer> in) {
            TreeSet<Integer> seen = new TreeSet<>();
            for (Integer v : in) seen.add(v);
            x = seen.first();
            if (seen.size() == 1) vote = x;
        }
    }
    class Second extends Round<Pair> {
        public void send(Outbox<Pair> out) { out.broadcast(new Pair(x, vote)); }
        public void update(Mailbox<Pair> in) {
            x = StreamSupport.stream(in.spliterator(), false).map(Pair::vote).filter(Objects::nonNull).findFirst().orElseGet(() -> in.min(Pair::x));
            if (in.forAll(m -> Objects.equals(m.vote(), x))) decide(x);
            vote = null;
        }
    }
    static class Claims implements Specification<MyUniformVoting> {
        public void specify(Spec<MyUniformVoting> s) {
            s.assume(dev.earshot.specs.heardof.PerRound.noSplit());
            Consensus.claim(s, p -> p.x);
        }
    }
}
