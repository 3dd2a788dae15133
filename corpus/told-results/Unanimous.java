import dev.earshot.specs.heardof.*;import dev.earshot.specs.*;import dev.earshot.specs.sequence.*;import java.util.*;
public final class Unanimous extends DecidingProcess<Integer,Integer> {
 int x; 
 @Override protected void init(Integer v) { x = v; }
 @Override protected List<Round<?>> rounds() { return List.of(new Say()); }
 final class Say extends Round<Integer> {
  @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
  @Override public void update(Mailbox<Integer> in) { if (in.countOf(x) == n()) decide(x); }
 }
 static final class Claims implements Specification<Unanimous> {
  @Override public void specify(Spec<Unanimous> s) {
s.invariant("own value", g -> g.forAll(p -> !p.decided() || p.decision() == p.x));
s.invariant("agree", Consensus.agreement());
s.property("agreement", Consensus.agreement());
s.step("irrevocability", Consensus.irrevocability());
 } }
}
