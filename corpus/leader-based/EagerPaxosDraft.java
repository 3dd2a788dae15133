import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Two-round Paxos whose first ballot needs no prepare. */
public class EagerPaxosDraft extends DecidingProcess<Integer, Integer> {
  record Accepted(int ballot, int value) {}
  int ballot, acceptedAt = -1, x, next;
  boolean leading;
  protected void init(Integer v) { x = next = v; leading = id().index() == 0; }
  protected List<Round<?>> rounds() {
    List<Round<?>> all = new ArrayList<>();
    all.add(new Propose());
    all.add(new Echo());
    return all;
  }
  class Propose extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (leading) out.broadcast(next); }
    public void update(Mailbox<Integer> in) { if (!in.isEmpty()) { x = in.any(); acceptedAt = ballot; } }
  }
  class Echo extends Round<Accepted> {
    public void send(Outbox<Accepted> out) { out.broadcast(new Accepted(acceptedAt, x)); }
    public void update(Mailbox<Accepted> in) {
      int acks = 0, high = Integer.MIN_VALUE;
      for (int i = 0; i < n(); i++) {
        if (!in.has(Pid.of(i))) continue;
        Accepted a = in.from(Pid.of(i));
        if (a.ballot == ballot) acks++;
        if (a.ballot >= high) { high = a.ballot; next = a.value; }
      }
      if (acks > n() >> 1) decide(next);
      ballot++;
      leading = in.isMajority() && ballot % n() == id().index();
    }
  }
  static class Claims implements Specification<EagerPaxosDraft> {
    public void specify(Spec<EagerPaxosDraft> spec) {
      Consensus.claim(spec, p -> p.x);
      spec.property("one leader", g -> g.count(p -> p.leading) <= 1);
    }
  }
}
