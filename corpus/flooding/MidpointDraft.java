import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Midpoint approximate agreement on integers. */
public class MidpointDraft extends DecidingProcess<Integer, Integer> {
  static final int STEPS = 8;
  int input, x, remaining = STEPS;
  protected void init(Integer v) { input = x = v; }
  protected List<Round<?>> rounds() { return List.of(new Average()); }
  class Average extends Round<Integer> {
    public void send(Outbox<Integer> out) { out.broadcast(x); }
    public void update(Mailbox<Integer> in) {
      if (in.isEmpty() || decided()) return;
      IntSummaryStatistics s = in.stream().mapToInt(Integer::intValue).summaryStatistics();
      x = s.getMin() + (s.getMax() - s.getMin()) / 2;
      if (--remaining == 0) decide(x);
    }
  }
  static class Claims implements Specification<MidpointDraft> {
    public void specify(Spec<MidpointDraft> spec) {
      spec.assume(PerRound.noSplit());
      spec.invariant("in range", g -> g.forAll(p -> g.exists(q -> q.input <= p.x) && g.exists(q -> q.input >= p.x)));
      spec.step("irrevocability", Consensus.irrevocability());
    }
  }
}
