package tutorial;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/** Flow control in a ring: a process sends items to its right neighbour only while it has credit. */
public final class Window extends RoundProcess<Integer, Integer> {
    // region algorithm
    static final int CAPACITY = 4;

    int credit; // how many items this process may still send
    int queued; // how many items wait in its own buffer

    final class Transfer extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (credit > 0) {
                out.send(right(), item);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (credit > 0) {
                credit--;
            }
            if (in.has(left())) {
                queued++;
            }
        }
    }

    final class Advertise extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(left(), CAPACITY - queued);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(right())) {
                credit = in.from(right());
            }
            if (queued > 0 && coin()) {
                queued--; // the application takes an item
            }
        }
    }
    // endregion

    int item;

    @Override
    protected void init(Integer input) {
        item = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Transfer(), new Advertise());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    static final class Claims implements Specification<Window> {
        @Override
        public void specify(Spec<Window> spec) {
            // region claims
            spec.property("no buffer overflows", g -> g.forAll(p -> p.queued <= CAPACITY));
            spec.reachable("an item is queued", g -> g.exists(p -> p.queued > 0));
            // endregion
        }
    }
}
