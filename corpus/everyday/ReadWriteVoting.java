import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** The operator picks the size of a read quorum; the write quorum follows from it. */
public final class ReadWriteVoting extends CoordinatedProcess<Integer, Integer> {
    record Cell(Integer content, int version) {}

    @Parameter("the size of a read quorum")
    final int reads;
    int writes;
    Integer content;
    int version = -1;
    Integer pending;

    public ReadWriteVoting(int reads) {
        this.reads = reads;
    }

    @Override
    protected void init(Integer input) {
        writes = n() + 1 - reads;
        content = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Read(), new Write(), new Learn());
    }

    final class Read extends Round<Cell> {
        @Override
        public boolean enough(Mailbox<Cell> in) {
            return id() != coord() || in.size() >= reads;
        }

        @Override
        public void send(Outbox<Cell> out) {
            out.send(coord(), new Cell(content, version));
        }

        @Override
        public void update(Mailbox<Cell> in) {
            pending = null;
            if (in.size() >= reads) {
                Cell latest = in.maxBy(c -> c.version());
                pending = latest.content();
            }
        }
    }

    final class Write extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (pending != null) out.broadcast(pending);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            Pid writer = coord();
            if (in.has(writer)) {
                version = phase();
                content = in.from(writer);
            }
        }
    }

    final class Learn extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (version == phase()) out.broadcast(content);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && in.size() >= writes) decide(in.any());
        }
    }

    static final class Claims implements Specification<ReadWriteVoting> {
        @Override
        public void specify(Spec<ReadWriteVoting> spec) {
            spec.constrain("1 <= reads <= n", p -> 1 <= p.reads && p.reads <= p.n());
            Consensus.claim(spec, p -> p.content);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
