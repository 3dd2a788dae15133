import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** OneThirdRule that adopts the median. */
public class MedianOneThirdDraft extends DecidingProcess<Integer, Integer> {
  int x;
  protected void init(Integer v) { x = v; }
  protected List<Round<?>> rounds() { return List.of(new Vote()); }
  class Vote extends Round<Integer> {
    public void send(Outbox<Integer> out) { for (int i = 0; i < n(); i++) out.send(Pid.of(i), x); }
    public boolean enough(Mailbox<Integer> in) { return in.size() > Math.floorDiv(2 * n(), 3); }
    public void update(Mailbox<Integer> in) {
      if (!enough(in)) return;
      List<Integer> values = new ArrayList<>();
      in.forEach(values::add);
      Collections.sort(values);
      x = values.get(values.size() / 2);
      if (3 * Collections.frequency(values, x) > 2 * n()) decide(x);
    }
  }
  static class Claims implements Specification<MedianOneThirdDraft> {
    public void specify(Spec<MedianOneThirdDraft> spec) {
      Consensus.claim(spec, p -> p.x);
      spec.invariant("backed", g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
    }
  }
}
