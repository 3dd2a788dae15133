import dev.earshot.specs.heardof.*;import dev.earshot.specs.*;import dev.earshot.specs.sequence.*;import java.util.*;
public final class Positive extends DecidingProcess<Integer,Integer> {
 int x; 
 @Override protected void init(Integer v) { x = v;  }
 @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
 final class Vote extends Round<Integer> {
  @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
  @Override public void update(Mailbox<Integer> in) {
   if (3 * in.size() <= 2 * n()) return;
   x = in.smallestMostOften();
   if (3 * in.countOf(x) > 2 * n()) { if (x > 0) decide(x); }
  }
 }
 static final class Claims implements Specification<Positive> {
  @Override public void specify(Spec<Positive> s) {
s.invariant("lock", g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x == p.decision()) > 2 * g.n()));
s.step("only valid values get decided", (a,b) -> a.forAll(p -> p.decided() || !b.at(p).decided() || b.at(p).decision() > 0));
s.property("agreement", Consensus.agreement());
s.step("irrevocability", Consensus.irrevocability());
 } }
}
