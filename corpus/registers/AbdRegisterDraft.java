import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * The single-writer atomic register (Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems",
 * JACM 1995). In each phase process 0 tries to write a bit, and all others try to read.
 */
public final class AbdRegisterDraft extends RoundProcess<Integer, Integer> {
    record Tagged(int label, int value) {}

    Tagged stored = new Tagged(0, 0); // the replica
    Tagged pending = new Tagged(0, 0); // what the current operation writes, or writes back
    Tagged returned = new Tagged(0, 0); // of the last completed operation
    boolean active;

    @Override
    protected void init(Integer input) {}

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Query(), new Store(), new Acknowledge());
    }

    final class Query extends Round<Tagged> {
        @Override
        public void send(Outbox<Tagged> out) {
            out.broadcast(stored);
        }

        @Override
        public void update(Mailbox<Tagged> in) {
            if (id().index() == 0) {
                pending = new Tagged(pending.label() + 1, coin() ? 1 : 0);
                active = true;
            } else if (in.isMajority()) {
                pending = in.maxBy(Tagged::label);
                active = true;
            }
        }
    }

    final class Store extends Round<Tagged> {
        @Override
        public void send(Outbox<Tagged> out) {
            if (active) {
                out.broadcast(pending);
            }
        }

        @Override
        public void update(Mailbox<Tagged> in) {
            if (in.exists(m -> m.label() > stored.label())) {
                stored = in.maxBy(Tagged::label);
            }
        }
    }

    final class Acknowledge extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(stored.label());
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (active && 2 * in.count(label -> label >= pending.label()) > n()) {
                returned = pending;
            }
            active = false;
        }
    }

    static final class Claims implements Specification<AbdRegisterDraft> {
        @Override
        public void specify(Spec<AbdRegisterDraft> spec) {
            spec.step("an operation is no older than those that completed before it", (before, after) ->
                    after.forAll(p -> p.returned.equals(before.at(p.id()).returned)
                            || before.forAll(q -> q.returned.label() <= p.returned.label())));
            spec.property("a label has one value", g -> g.forAll(p -> g.forAll(q ->
                    p.returned.label() != q.returned.label() || p.returned.value() == q.returned.value())));
        }
    }
}
