import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** OneThirdRule that forwards decisions. */
public class GossipOneThirdDraft extends DecidingProcess<Integer, Integer> {
  record Msg(int value, boolean done) {}
  int x;
  protected void init(Integer v) { x = v; }
  protected List<Round<?>> rounds() { return List.of(new Vote()); }
  class Vote extends Round<Msg> {
    public void send(Outbox<Msg> out) { out.broadcast(new Msg(x, decided())); }
    public void update(Mailbox<Msg> in) {
      if (decided()) return;
      for (Msg m : in) {
        if (m.done) { x = m.value; decide(x); return; }
      }
      if (in.size() * 3 <= n() * 2) return;
      int best = 0;
      for (Msg m : in) {
        int c = in.count(o -> o.value == m.value);
        if (c > best || c == best && m.value < x) { best = c; x = m.value; }
      }
      if (best * 3 > n() * 2) decide(x);
    }
  }
  static class Claims implements Specification<GossipOneThirdDraft> {
    public void specify(Spec<GossipOneThirdDraft> spec) {
      Consensus.claim(spec, p -> p.x);
      spec.invariant("backed", g -> g.forAll(p -> !p.decided() || p.decided(p.x) && 3 * g.count(q -> q.x == p.x) > 2 * g.n()));
    }
  }
}
