import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** One slot of Viewstamped Replication, with quorums of f + 1. */
public final class ReplicaViews extends CoordinatedProcess<Integer, Integer> {
    record ViewChange(Integer op, int lastNormal) {}

    @Parameter("how many replicas may crash")
    final int faults;
    int quorum;
    int lastNormal = -1;
    Integer op;
    boolean primary;

    public ReplicaViews(int faults) {
        this.faults = faults;
    }

    @Override
    protected void init(Integer request) {
        this.op = request;
        this.quorum = faults + 1;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new DoViewChange(), new StartView(), new PrepareOk());
    }

    final class DoViewChange extends Round<ViewChange> {
        public void send(Outbox<ViewChange> out) {
            out.send(coord(), new ViewChange(op, lastNormal));
        }

        public void update(Mailbox<ViewChange> in) {
            primary = id() == coord() && in.size() >= quorum;
            if (primary) {
                op = in.maxBy(ViewChange::lastNormal).op();
                lastNormal = phase();
            }
        }
    }

    final class StartView extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) {
            if (primary) out.broadcast(op);
        }

        public void update(Mailbox<Integer> in) {
            if (!in.has(coord())) return;
            op = in.from(coord());
            lastNormal = phase();
        }
    }

    final class PrepareOk extends Round<Integer> {
        public void send(Outbox<Integer> out) {
            if (lastNormal == phase()) out.broadcast(op);
        }

        public void update(Mailbox<Integer> in) {
            if (in.size() >= quorum) decide(in.any());
        }
    }

    static final class Claims implements Specification<ReplicaViews> {
        public void specify(Spec<ReplicaViews> spec) {
            spec.constrain("f >= 1, n >= 2f + 1", p -> p.faults >= 1 && p.n() >= 2 * p.faults + 1);
            Consensus.claim(spec, p -> p.op);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
