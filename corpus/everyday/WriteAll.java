import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Read one, write all: any report will do, but the coordinator counts the missing acknowledgements. */
public final class WriteAll extends CoordinatedProcess<Integer, Integer> {
    record Copy(int data, int serial) {}

    int data;
    int serial = -1;
    Integer staged;
    boolean complete;

    @Override
    protected void init(Integer input) {
        data = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Fetch(), new Store(), new Stored(), new Release());
    }

    final class Fetch extends Round<Copy> {
        public void send(Outbox<Copy> out) { out.send(coord(), new Copy(data, serial)); }

        public void update(Mailbox<Copy> in) {
            staged = null;
            if (in.size() != 0) staged = in.maxBy(Copy::serial).data();
        }
    }

    final class Store extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) { if (staged != null) out.broadcast(staged); }

        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                serial = phase();
                data = in.from(coord());
            }
        }
    }

    final class Stored extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.send(coord(), serial == phase()); }

        public void update(Mailbox<Boolean> in) {
            int missing = n() - in.countOf(true);
            complete = missing == 0;
        }
    }

    final class Release extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) { if (complete) out.broadcast(data); }

        public void update(Mailbox<Integer> in) { if (in.has(coord())) decide(in.from(coord())); }
    }

    static final class Claims implements Specification<WriteAll> {
        public void specify(Spec<WriteAll> spec) {
            Consensus.claim(spec, p -> p.data);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
