import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Randomized consensus of Ben-Or. */
public class BenOrDraft extends DecidingProcess<Boolean, Boolean> {
  boolean x;
  Boolean proposal;
  protected void init(Boolean v) { x = v; }
  protected List<Round<?>> rounds() { return List.of(new Report(), new Ratify()); }
  class Report extends Round<Boolean> {
    public void send(Outbox<Boolean> out) { out.broadcast(x); }
    public void update(Mailbox<Boolean> in) {
      proposal = null;
      for (boolean b : new boolean[] {false, true}) if (2 * in.countOf(b) > n()) proposal = b;
    }
  }
  class Ratify extends Round<Optional<Boolean>> {
    public void send(Outbox<Optional<Boolean>> out) { out.broadcast(Optional.ofNullable(proposal)); }
    public void update(Mailbox<Optional<Boolean>> in) {
      x = in.stream().flatMap(Optional::stream).findAny().orElseGet(() -> coin());
      if (2 * in.count(Optional::isPresent) > n()) decide(x);
    }
  }
  static class Claims implements Specification<BenOrDraft> {
    public void specify(Spec<BenOrDraft> spec) {
      spec.assume(PerRound.majority());
      spec.invariant("locked", g -> g.forAll(p -> !p.decided() || g.forAll(q -> p.decided(q.x))));
      spec.property("agreement", Consensus.agreement());
    }
  }
}
