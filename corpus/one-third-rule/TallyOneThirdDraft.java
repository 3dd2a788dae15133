import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** OneThirdRule with a tally of votes. */
public class TallyOneThirdDraft extends DecidingProcess<Integer, Integer> {
  int x;
  protected void init(Integer v) { x = v; }
  protected List<Round<?>> rounds() { return Collections.singletonList(new Vote()); }
  class Vote extends Round<Integer> {
    public void send(Outbox<Integer> out) { out.broadcast(x); }
    public void update(Mailbox<Integer> in) {
      int quorum = 2 * n() / 3 + 1;
      if (in.size() < quorum) return;
      Map<Integer, Integer> tally = new TreeMap<>();
      for (int v : in) tally.merge(v, 1, Integer::sum);
      int most = 0;
      for (var e : tally.entrySet()) {
        if (e.getValue() > most) { most = e.getValue(); x = e.getKey(); }
      }
      if (most >= quorum) decide(x);
    }
  }
  static class Claims implements Specification<TallyOneThirdDraft> {
    public void specify(Spec<TallyOneThirdDraft> spec) {
      Consensus.claim(spec, p -> p.x);
      spec.invariant("backed", g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x == p.decision()) > 2 * g.n()));
    }
  }
}
