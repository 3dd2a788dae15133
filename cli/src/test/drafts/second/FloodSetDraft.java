import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class FloodSetDraft extends DecidingProcess<Integer, Integer> {
    @Parameter("crashes") int f = 1;
    int input;
    final Set<Integer> w = new HashSet<>();
    @Override protected void init(Integer v) { input = v; w.add(v); }
    @Override protected List<Round<?>> rounds() { return List.of(new Flood()); }
    class Flood extends Round<Set<Integer>> {
        @Override public void send(Outbox<Set<Integer>> out) { out.broadcast(Set.copyOf(w)); }
        @Override public void update(Mailbox<Set<Integer>> in) {
            for (Set<Integer> s : in) w.addAll(s);
            if (round() == f + 1) decide(Collections.min(w));
        }
    }
    static final class Claims implements Specification<FloodSetDraft> {
        @Override public void specify(Spec<FloodSetDraft> spec) {
            spec.constrain("f < n", p -> p.f >= 0 && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.property("agreement", g -> g.forAll(p -> g.forAll(q -> !(g.alive(p) && g.alive(q) && p.decided() && q.decided()) || Objects.equals(p.decision(), q.decision()))));
            spec.property("validity", Consensus.validity(p -> p.input));
        }
    }
}
