package third;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * Leader election in a ring (Chang and Roberts, 1979), with the claims of the Ivy example.
 *
 * <p>Changed: an identifier is the input with the index to break ties, so the ring may be in any order; a process
 * repeats the largest identifier that it has seen, since messages may be lost. Left out: announcing the winner.
 */
public final class ChangRoberts extends RoundProcess<Integer, Boolean> {
    record Uid(int priority, int index) {
        boolean above(Uid other) {
            return priority > other.priority || (priority == other.priority && index > other.index);
        }
    }

    Uid uid;
    Uid pending;
    boolean leader;

    @Override
    protected void init(Integer input) {
        uid = new Uid(input, id().index());
        pending = uid;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Pass());
    }

    @Override
    protected Optional<Boolean> output() {
        return leader ? Optional.of(true) : Optional.empty();
    }

    final class Pass extends Round<Uid> {
        @Override
        public void send(Outbox<Uid> out) {
            out.send(right(), pending);
        }

        @Override
        public void update(Mailbox<Uid> in) {
            if (!in.has(left())) {
                return;
            }
            Uid m = in.from(left());
            if (m.equals(uid)) {
                leader = true;
            } else if (m.above(pending)) {
                pending = m;
            }
        }
    }

    static boolean between(int a, int b, int c) { return a <= c ? a <= b && b <= c : a <= b || b <= c; }

    static final class Claims implements Specification<ChangRoberts> {
        @Override
        public void specify(Spec<ChangRoberts> spec) {
            spec.property("at most one leader", g -> g.count(p -> p.leader) <= 1);
            spec.property(
                    "the leader has the largest identifier", g -> g.forAll(p -> !p.leader || g.none(q -> q.uid.above(p.uid))));
            spec.reachable("a leader", g -> g.exists(p -> p.leader));
            spec.invariant("own index", g -> g.forAll(p -> p.uid.index() == p.id().index()));
            spec.invariant("pending grows", g -> g.forAll(p -> !p.uid.above(p.pending)));
            spec.invariant("no bypass", g -> g.forAll(o -> g.forAll(p -> !p.pending.equals(o.uid) || g.forAll(q -> !between(o.position(), q.position(), p.position()) || !q.uid.above(o.uid)))));
            spec.invariant("leader max", g -> g.forAll(p -> !p.leader || g.none(q -> q.uid.above(p.uid))));
        }
    }
}
