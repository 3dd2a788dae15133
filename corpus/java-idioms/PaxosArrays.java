import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class PaxosArrays extends DecidingProcess<Integer, Integer> {
    static final int NONE = -1;
    int x, ts = NONE, vote = NONE;
    @Override protected void init(Integer v) { x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Collect(), new Propose(), new Learn()); }
    class Collect extends Round<int[]> {
        @Override public void send(Outbox<int[]> out) { out.send(Pid.of(phase() % n()), new int[] {x, ts}); }
        @Override public void update(Mailbox<int[]> in) {
            vote = NONE;
            if (id().index() != phase() % n() || in.size() <= n() / 2) return;
            int maxTs = -2;
            for (int i = 0; i < n(); i++) {
                if (!in.has(Pid.of(i))) continue;
                int[] m = in.from(Pid.of(i));
                if (m[1] > maxTs) { maxTs = m[1]; vote = m[0]; }
            }
        }
    }
    class Propose extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (vote == NONE) return;
            for (int i = 0; i < n(); i++) out.send(Pid.of(i), vote);
        }
        @Override public void update(Mailbox<Integer> in) { for (int v : in) { x = v; ts = phase(); } }
    }
    class Learn extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (ts == phase()) out.broadcast(x); }
        @Override public void update(Mailbox<Integer> in) { if (in.size() > n() / 2) decide(in.any()); }
    }
    static final class Claims implements Specification<PaxosArrays> {
        @Override public void specify(Spec<PaxosArrays> spec) {
            spec.given("inputs are not negative", g -> g.forAll(p -> p.x >= 0));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
