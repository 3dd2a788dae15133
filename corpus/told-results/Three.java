import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;

/** Exchange, decide if all agree, and announce. */
public final class Three extends DecidingProcess<Integer, Integer> {
    int x;
    @Override protected void init(Integer v) { x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Align(), new Vote(), new Announce()); }
    final class Align extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Integer> in) { if (!in.isEmpty()) x = in.min(); }
    }
    final class Vote extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Integer> in) { if (in.countOf(x) == n()) decide(x); }
    }
    final class Announce extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (decided()) out.broadcast(decision()); }
        @Override public void update(Mailbox<Integer> in) { if (!in.isEmpty()) decide(in.min()); }
    }
    static final class Claims implements Specification<Three> {
        @Override public void specify(Spec<Three> s) {
            s.invariant("all hold a decision", g -> g.forAll(p -> !p.decided() || g.forAll(q -> p.decided(q.x))));
            s.property("agreement", Consensus.agreement());
            s.step("irrevocability", Consensus.irrevocability());
            s.step("the first exchange decides nothing", (a, b) -> a.phase() > 0 || a.forAll(p -> p.decided() == b.at(p).decided())).in(Align.class);
            s.step("the first round decides nothing", (a, b) -> a.round() > 0 || a.forAll(p -> p.decided() == b.at(p).decided()));
            s.allowTelling("the first exchange decides nothing", "the first round decides nothing");
        }
    }
}
