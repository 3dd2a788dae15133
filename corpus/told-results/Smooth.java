import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;

import dev.earshot.specs.sequence.*;
/** One exchange of minima, then OneThirdRule, whose invariant is inferred. */
public final class Smooth extends Sequence<Integer, Integer, Smooth.Least, Smooth.Rule> {
    public Smooth() { super(new Least(), 1, new Rule()); }
    static final class Claims implements Specification<Smooth> {
        @Override public void specify(Spec<Smooth> s) {
            s.property("agreement", Consensus.agreement());
            s.step("irrevocability", Consensus.irrevocability());
            s.allowTelling("Rule: a new decision was held");
        }
    }
    public static final class Least extends DecidingProcess<Integer, Integer> {
        int own;
        @Override protected void init(Integer v) { own = v; }
        @Override protected List<Round<?>> rounds() { return List.of(new Ask()); }
        final class Ask extends Round<Integer> {
            @Override public void send(Outbox<Integer> out) { out.broadcast(own); }
            @Override public void update(Mailbox<Integer> in) { decide(in.isEmpty() ? own : in.min()); }
        }
        static final class Claims implements Specification<Least> {
            @Override public void specify(Spec<Least> s) { s.invariant("an input", g -> g.forAll(p -> !p.decided() || g.exists(q -> p.decided(q.own)))); }
        }
    }
    public static final class Rule extends DecidingProcess<Integer, Integer> {
        int x;
        @Override protected void init(Integer v) { x = v; }
        @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
        final class Vote extends Round<Integer> {
            @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
            @Override public void update(Mailbox<Integer> in) {
                if (3 * in.size() <= 2 * n()) return;
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) decide(x);
            }
        }
        static final class Claims implements Specification<Rule> {
            @Override public void specify(Spec<Rule> s) {
                s.property("agreement", Consensus.agreement());
                s.step("irrevocability", Consensus.irrevocability());
                s.step("a new decision was held", (a, b) -> a.forAll(p -> p.decided() || !b.at(p).decided() || a.exists(q -> b.at(p).decided(q.x))));
            }
        }
    }
}
