package library;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** The one-third rule on the keys of its messages, with a claim that a told result breaks. */
public final class Signed extends DecidingProcess<Integer, Integer> {
    record Vote(int value, boolean decided) {}

    int x;

    public Signed() {}

    @UnprovedConstructor("the name only labels a test")
    public Signed(String name) {
        this();
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.broadcast(new Vote(x, decided()));
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften(m -> m.value());
                if (3 * in.count(m -> m.value() == x) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<Signed> {
        @Override
        public void specify(Spec<Signed> spec) {
            spec.invariant(
                    "backed", g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
            spec.invariant("a decision is held", g -> g.forAll(p -> !p.decided() || p.decided(p.x)));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.allowTelling("a decision is held");
        }
    }
}
