import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** FloodMin (Lynch), one crash, two rounds. */
public final class MarbleFloodMin extends DecidingProcess<Integer, Integer> {
    static final int F = 1;
    int least, elapsed;

    @Override protected void init(Integer input) { least = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Flood()); }

    final class Flood extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(least);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (decided()) return;
            for (int v : in) least = Math.min(least, v);
            elapsed++;
            if (elapsed == F + 1) decide(least);
        }
    }

    static final class Claims implements Specification<MarbleFloodMin> {
        @Override public void specify(Spec<MarbleFloodMin> spec) {
            spec.assume(PerRound.synchronousCrash(p -> F));
            spec.property("agreement of survivors", g -> g.forAll(p -> g.forAll(q ->
                !(g.alive(p) && g.alive(q) && p.decided() && q.decided()) || p.decision().equals(q.decision()))));
            spec.property("validity", Consensus.validity(p -> p.least));
        }
    }
}
