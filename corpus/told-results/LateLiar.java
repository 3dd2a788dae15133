import dev.earshot.specs.*;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.*;
public final class LateLiar extends DecidingProcess<Integer,Integer> {
  int x; int limit;
  
  @Override protected void init(Integer i) { x = i; limit = i; }
  @Override protected List<Round<?>> rounds() { return List.of(new R()); }
  final class R extends Round<Integer> {
    @Override public void send(Outbox<Integer> out) { if (round() >= 3 || position() > 0) out.broadcast(x); }
    @Override public void update(Mailbox<Integer> in) { if (round() >= 3 && in.size() >= 3) decide(7); }
  }
  static final class Claims implements Specification<LateLiar> {
    @Override public void specify(Spec<LateLiar> spec) {
      spec.assume(ValueFaults.onlyFirstLie(p -> p.round() < 3 ? 0 : 1));
      spec.invariant("seven", g -> g.forAll(p -> !p.decided() || p.decided(7)));
      spec.property("agreement", Consensus.agreement());
      spec.step("irrevocability", Consensus.irrevocability());
    }
  }
}
