import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Binary OneThirdRule. */
public class BinaryOneThirdDraft extends DecidingProcess<Boolean, Boolean> {
  boolean bit;
  protected void init(Boolean v) { bit = v; }
  protected List<Round<?>> rounds() { return List.of(new Vote()); }
  boolean quorum(int k) { return k > 2.0 * n() / 3; }
  class Vote extends Round<Boolean> {
    public void send(Outbox<Boolean> out) { out.broadcast(bit); }
    public void update(Mailbox<Boolean> in) {
      int[] votes = new int[2];
      for (boolean b : in) votes[b ? 1 : 0]++;
      if (quorum(votes[0] + votes[1])) bit = votes[1] > votes[0];
      if (quorum(Math.max(votes[0], votes[1]))) decide(bit);
    }
  }
  static class Claims implements Specification<BinaryOneThirdDraft> {
    public void specify(Spec<BinaryOneThirdDraft> spec) {
      Consensus.claim(spec, p -> p.bit);
      spec.invariant("backed", g -> g.forAll(p -> !p.decided() || p.quorum(g.count(q -> q.bit == p.decision()))));
    }
  }
}
