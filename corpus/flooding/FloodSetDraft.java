import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** FloodSet (Lynch). */
public class FloodSetDraft extends DecidingProcess<Integer, Integer> {
  @Parameter("crashes") final int f;
  final TreeSet<Integer> seen = new TreeSet<>();
  int input, elapsed;
  public FloodSetDraft(int f) { this.f = f; }
  protected void init(Integer v) { input = v; seen.add(v); }
  protected List<Round<?>> rounds() { return List.of(new Flood()); }
  class Flood extends Round<Set<Integer>> {
    public void send(Outbox<Set<Integer>> out) { out.broadcast(Set.copyOf(seen)); }
    public void update(Mailbox<Set<Integer>> in) {
      if (decided()) return;
      in.forEach(seen::addAll);
      if (++elapsed > f) decide(seen.first());
    }
  }
  static class Claims implements Specification<FloodSetDraft> {
    public void specify(Spec<FloodSetDraft> spec) {
      spec.constrain("a survivor", p -> p.f >= 0 && p.f < p.n());
      spec.assume(PerRound.synchronousCrash(p -> p.f));
      spec.property("validity", Consensus.validity(p -> p.input));
      spec.property("survivors agree", g -> g.forAll(p -> g.forAll(q -> !(g.alive(p) && g.alive(q) && p.decided() && q.decided()) || p.decided(q.decision()))));
    }
  }
}
