import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;

/** The first process collects all limits and offers the lowest. A buyer checks the offer before it accepts. */
public final class Offer extends DecidingProcess<Integer, Integer> {
    int limit; boolean ready; int price;
    @Override protected void init(Integer v) { limit = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Collect(), new Announce()); }
    final class Collect extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(limit); }
        @Override public void update(Mailbox<Integer> in) { if (position() == 0 && !ready && in.size() == n()) { ready = true; price = in.min(); } }
    }
    final class Announce extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (position() == 0 && ready) out.broadcast(price); }
        @Override public void update(Mailbox<Integer> in) { if (!in.isEmpty() && in.min() <= limit) decide(in.min()); }
    }
    static final class Claims implements Specification<Offer> {
        @Override public void specify(Spec<Offer> s) {
            s.invariant("the offer is taken", g -> g.forAll(p -> !p.decided() || g.exists(c -> c.position() == 0 && c.ready && p.decided(c.price))));
            s.invariant("within the limit", g -> g.forAll(p -> !p.decided() || p.decision() <= p.limit));
            s.property("agreement", Consensus.agreement());
            s.step("irrevocability", Consensus.irrevocability());
        }
    }
}
