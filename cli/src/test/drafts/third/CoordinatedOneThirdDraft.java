import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** OneThirdRule with a coordinator to break ties. */
public class CoordinatedOneThirdDraft extends DecidingProcess<Integer, Integer> {
    Integer x;
    boolean free;
    protected void init(Integer v) { x = v; }
    private final Round<Integer> vote = new Round<>() {
        public void send(Outbox<Integer> out) { out.broadcast(x); }
        public boolean enough(Mailbox<Integer> in) { return in.size() >= n() - (n() - 1) / 3; }
        public void update(Mailbox<Integer> in) {
            free = enough(in);
            if (!free) return;
            x = in.smallestMostOften();
            free &= in.countOf(x) <= in.size() / 2;
            if (3 * in.countOf(x) > 2 * n()) decide(x);
        }
    };
    private final Round<Integer> suggest = new Round<>() {
        public void send(Outbox<Integer> out) { if (id().index() == phase() % n()) out.broadcast(x); }
        public void update(Mailbox<Integer> in) { if (free) x = in.stream().findAny().orElse(x); }
    };

    protected List<Round<?>> rounds() {
        return List.of(vote, suggest);
    }

    static final class Claims implements Specification<CoordinatedOneThirdDraft> {
        public void specify(Spec<CoordinatedOneThirdDraft> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.invariant("locked", g -> g.forAll(p -> !p.decided() || !g.exists(q -> q.free) && 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
        }
    }
}
