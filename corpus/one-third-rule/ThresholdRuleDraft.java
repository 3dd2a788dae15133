import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** A(T,E), OneThirdRule with two thresholds (Biely et al.). */
public class ThresholdRuleDraft extends DecidingProcess<Integer, Integer> {
  @Parameter("update threshold") final int t;
  @Parameter("decision threshold") final int e;
  Integer x;
  public ThresholdRuleDraft(int t, int e) { this.t = t; this.e = e; }
  protected void init(Integer v) { x = Objects.requireNonNull(v); }
  protected List<Round<?>> rounds() { return List.of(new Vote()); }
  class Vote extends Round<Integer> {
    public void send(Outbox<Integer> out) { out.broadcast(x); }
    public void update(Mailbox<Integer> in) {
      Map<Integer, Long> counts = in.stream().collect(Collectors.groupingBy(v -> v, Collectors.counting()));
      if (in.size() > t) {
        long top = Collections.max(counts.values());
        x = counts.keySet().stream().filter(v -> counts.get(v) == top).min(Integer::compare).orElseThrow();
      }
      counts.forEach((v, c) -> { if (c > e) decide(v); });
    }
  }
  static class Claims implements Specification<ThresholdRuleDraft> {
    public void specify(Spec<ThresholdRuleDraft> spec) {
      spec.constrain("thresholds", p -> p.t >= 2 * (p.n() - p.e) && p.t < p.n() && p.e < p.n());
      Consensus.claim(spec, p -> p.x);
      spec.invariant("backed", g -> g.forAll(p -> !p.decided() || g.count(q -> Objects.equals(q.x, p.decision())) > p.e));
    }
  }
}
