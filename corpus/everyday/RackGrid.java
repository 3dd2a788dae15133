import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** A grid of two columns: the coordinator reads a whole column, and a whole row makes a decision. */
public final class RackGrid extends CoordinatedProcess<Integer, Integer> {
    private static final int WIDTH = 2;

    record Slot(Integer item, int tag) {}

    Integer item;
    Integer next;
    int tag = -1;

    static int row(Pid p) { return p.index() / WIDTH; }

    static int column(Pid p) { return p.index() % WIDTH; }

    boolean hasColumn(PidSet s, int c) {
        return PidSet.all(n()).stream().filter(q -> column(q) == c).allMatch(q -> s.contains(q));
    }

    boolean hasRow(PidSet s) {
        return s.stream().anyMatch(a -> s.stream().anyMatch(b -> row(a) == row(b) && column(a) != column(b)));
    }

    @Override
    protected void init(Integer input) { item = input; }

    @Override
    protected List<Round<?>> rounds() { return List.of(new Scan(), new Spread(), new Seal()); }

    final class Scan extends Round<Slot> {
        public void send(Outbox<Slot> out) { out.send(coord(), new Slot(item, tag)); }

        public void update(Mailbox<Slot> in) {
            PidSet heard = in.senders();
            if (hasColumn(heard, 0) || hasColumn(heard, 1)) {
                next = in.maxBy(Slot::tag).item();
            }
        }
    }

    final class Spread extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) { if (next != null) out.broadcast(next); }

        public void update(Mailbox<Integer> in) {
            next = null;
            if (in.has(coord())) {
                item = in.from(coord());
                tag = phase();
            }
        }
    }

    final class Seal extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (tag == phase()) out.broadcast(item); }

        public void update(Mailbox<Integer> in) { if (hasRow(in.senders())) decide(in.any()); }
    }

    static final class Claims implements Specification<RackGrid> {
        public void specify(Spec<RackGrid> spec) {
            spec.constrain("at least two rows, all full", p -> p.n() >= 4 && p.n() % 2 == 0);
            Consensus.claim(spec, p -> p.item);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
