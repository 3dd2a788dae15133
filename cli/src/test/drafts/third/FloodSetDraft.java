import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** FloodSet (Lynch). */
public class FloodSetDraft extends DecidingProcess<Integer, Integer> {
    static final int F = 2;
    final Set<Integer> known = new HashSet<>();
    int input, elapsed;
    protected void init(Integer v) { input = v; known.add(v); }
    class Flood extends Round<Set<Integer>> {
        public void send(Outbox<Set<Integer>> out) { out.broadcast(Set.copyOf(known)); }
        public void update(Mailbox<Set<Integer>> in) {
            in.forEach(known::addAll);
            if (++elapsed == F + 1) decide(Collections.min(known));
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    static final class Claims implements Specification<FloodSetDraft> {
        public void specify(Spec<FloodSetDraft> spec) {
            spec.assume(PerRound.synchronousCrash(p -> F));
            spec.invariant("knows own input", g -> g.forAll(p -> p.known.contains(p.input)));
            spec.property("survivors agree", g -> g.forAll(p -> g.forAll(q -> !(g.alive(p) && g.alive(q) && p.decided() && q.decided()) || p.decided(q.decision()))));
        }
    }
}
