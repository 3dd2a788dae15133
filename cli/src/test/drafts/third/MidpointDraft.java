import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Midpoint approximate agreement. */
public class MidpointDraft extends DecidingProcess<Integer, Integer> {
    int x, input, remaining = 10;
    protected void init(Integer v) { x = input = v; }
    class Average extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.broadcast(x); }
        public void update(Mailbox<Integer> in) {
            if (decided()) return;
            IntSummaryStatistics stats = in.stream().mapToInt(v -> v).summaryStatistics();
            x = stats.getMin() + (stats.getMax() - stats.getMin()) / 2;
            if (--remaining == 0) decide(x);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Average());
    }

    static final class Claims implements Specification<MidpointDraft> {
        public void specify(Spec<MidpointDraft> spec) {
            spec.assume(PerRound.noSplit());
            spec.invariant("within inputs", g -> g.forAll(p -> g.exists(q -> q.input <= p.x) && g.exists(q -> q.input >= p.x)));
        }
    }
}
