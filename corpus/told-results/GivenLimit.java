import dev.earshot.specs.*;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.*;
public final class GivenLimit extends DecidingProcess<Integer,Integer> {
  int limit, copy, bad;
  @Override protected void init(Integer i) { limit = i; copy = i; }
  @Override protected List<Round<?>> rounds() { return List.of(new R()); }
  final class R extends Round<Integer> {
    @Override public void send(Outbox<Integer> out) { out.broadcast(0); }
    @Override public void update(Mailbox<Integer> in) { bad = limit == copy ? 0 : 1; if (in.size() >= 2 && limit >= 7) decide(7); }
  }
  static final class Claims implements Specification<GivenLimit> {
    @Override public void specify(Spec<GivenLimit> spec) {
      spec.invariant("seven", g -> g.forAll(p -> !p.decided() || p.decided(7)));
      spec.invariant("never bad", g -> g.forAll(p -> p.bad == 0));
      spec.invariant("within the limit", g -> g.forAll(p -> !p.decided() || p.decision() <= p.limit));
      spec.property("agreement", Consensus.agreement());
      spec.step("irrevocability", Consensus.irrevocability());
    }
  }
}
