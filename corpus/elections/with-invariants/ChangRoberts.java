package hinted;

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

    static final class Claims implements Specification<ChangRoberts> {
        @Override
        public void specify(Spec<ChangRoberts> spec) {
            spec.property("at most one leader", g -> g.count(p -> p.leader) <= 1);
            spec.property(
                    "the leader has the largest identifier", g -> g.forAll(p -> !p.leader || g.none(q -> q.uid.above(p.uid))));
            spec.reachable("a leader", g -> g.exists(p -> p.leader));
            spec.invariant(
                            "a pending identifier has an owner",
                            g -> g.forAll(p -> g.exists(q -> q.uid.equals(p.pending))))
                    .after(Pass.class);
            spec.invariant(
                            "an identifier bypasses no larger one",
                            g -> g.forAll(p -> g.forAll(r -> !r.uid.above(p.pending)
                                    || (p.pending.index() <= p.id().index()
                                        ? r.id().index() < p.pending.index() || r.id().index() > p.id().index()
                                        : r.id().index() < p.pending.index() && r.id().index() > p.id().index()))))
                    .after(Pass.class);
        }
    }
}
