import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class SortedOneThird extends DecidingProcess<Integer, Integer> {
    int x;
    protected void init(Integer v) { x = v; }
    protected List<Round<?>> rounds() { return Collections.singletonList(new Step()); }
    class Step extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.broadcast(x); }
        public void update(Mailbox<Integer> in) {
            int f = (n() - 1) / 3, k = 0;
            int[] a = new int[in.size()];
            for (int v : in) a[k++] = v;
            if (a.length < n() - f) return;
            Arrays.sort(a);
            x = a[a.length / 2];
            int same = 0;
            for (int i = 0; i < a.length; i++) if (a[i] == x) same++;
            if (same >= n() - f) decide(x);
        }
    }
    static class Claims implements Specification<SortedOneThird> {
        public void specify(Spec<SortedOneThird> s) { Consensus.claim(s, p -> p.x); }
    }
}
