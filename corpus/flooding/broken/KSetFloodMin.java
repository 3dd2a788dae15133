import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class KSetFloodMin extends DecidingProcess<Integer, Integer> {
    static final int K = 2, F = 2;
    int min, elapsed;
    @Override protected void init(Integer v) { min = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Flood()); }
    class Flood extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(min); }
        @Override public void update(Mailbox<Integer> in) {
            for (int v : in) min = Math.min(min, v);
            if (++elapsed == F / K + 1) decide(min);
        }
    }
    static final class Claims implements Specification<KSetFloodMin> {
        @Override public void specify(Spec<KSetFloodMin> spec) {
            spec.assume(PerRound.synchronousCrash(p -> F));
            spec.property("k-agreement", Consensus.atMost(K));
            spec.property("validity", Consensus.validity(p -> p.min));
        }
    }
}
