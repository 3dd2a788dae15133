import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** OneThirdRule adopting the median. */
public class MedianOneThirdDraft extends DecidingProcess<Integer, Integer> {
    int x;
    protected void init(Integer v) { x = v; }
    static boolean quorum(long k, int n) { return 3 * k > 2L * n; }
    class Vote extends Round<Integer> {
        public void send(Outbox<Integer> out) { for (int i = 0; i < n(); i++) out.send(Pid.of(i), x); }
        public void update(Mailbox<Integer> in) {
            int[] sorted = in.stream().mapToInt(Integer::intValue).sorted().toArray();
            if (quorum(sorted.length, n())) x = sorted[sorted.length / 2];
            if (quorum(Arrays.stream(sorted).filter(v -> v == x).count(), n())) decide(x);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    static final class Claims implements Specification<MedianOneThirdDraft> {
        public void specify(Spec<MedianOneThirdDraft> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.invariant("locked", g -> g.forAll(p -> !p.decided() || quorum(g.count(q -> p.decided(q.x)), g.n())));
        }
    }
}
