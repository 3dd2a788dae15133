import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class AteMailbox extends DecidingProcess<Integer, Integer> {
    @Parameter("update threshold") int t = 2;
    @Parameter("decision threshold") int e = 2;
    Integer x;
    @Override protected void init(Integer v) { x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
    class Vote extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Integer> in) {
            if (in.size() > t) x = in.smallestMostOften();
            if (in.exists(v -> in.countOf(v) > e)) decide(in.any(v -> in.countOf(v) > e));
        }
    }
    static final class Claims implements Specification<AteMailbox> {
        @Override public void specify(Spec<AteMailbox> spec) {
            spec.constrain("thresholds", p -> p.e < p.n() && p.t < p.n() && p.t >= 2 * (p.n() - p.e));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
