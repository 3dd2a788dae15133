import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;

/**
 * Viewstamped Replication (Oki and Liskov, PODC 1988; Liskov and Cowling, "Viewstamped Replication Revisited", 2012).
 * A phase is a view, in which the primary takes over the best log and appends its client's request.
 */
public final class ViewstampedDraft extends CoordinatedProcess<Integer, Integer> {
    record ViewChange(int lastNormalView, List<Integer> log) {}

    Integer request;
    List<Integer> log = List.of();
    int lastNormalView = -1;
    int commitNumber;
    List<Integer> newLog;
    boolean prepared;

    @Override
    protected void init(Integer input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new DoViewChange(), new StartView(), new PrepareOk(), new Commit());
    }

    final class DoViewChange extends ToCoordinator<ViewChange> {
        @Override
        public void send(Outbox<ViewChange> out) {
            out.send(coord(), new ViewChange(lastNormalView, log));
        }

        @Override
        public void update(Mailbox<ViewChange> in) {
            newLog = null;
            if (in.isMajority()) {
                ViewChange best = in.maxBy(ViewChange::lastNormalView, m -> m.log().size());
                List<Integer> extended = new ArrayList<>(best.log());
                extended.add(request);
                newLog = List.copyOf(extended);
            }
        }
    }

    final class StartView extends FromCoordinator<List<Integer>> {
        @Override
        public void send(Outbox<List<Integer>> out) {
            if (newLog != null) {
                out.broadcast(newLog);
            }
        }

        @Override
        public void update(Mailbox<List<Integer>> in) {
            if (in.has(coord())) {
                log = in.from(coord());
                lastNormalView = phase();
            }
        }
    }

    final class PrepareOk extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (lastNormalView == phase()) {
                out.send(coord(), log.size());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            prepared = in.isMajority();
        }
    }

    final class Commit extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (prepared) {
                out.broadcast(newLog.size());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && lastNormalView == phase()) {
                commitNumber = in.from(coord());
            }
            prepared = false;
        }
    }

    static final class Claims implements Specification<ViewstampedDraft> {
        @Override
        public void specify(Spec<ViewstampedDraft> spec) {
            spec.property("committed operations stay in the log", g -> g.forAll(p -> p.commitNumber <= p.log.size()));
            spec.property("committed prefixes agree", g -> g.forAll(p -> g.forAll(q ->
                    p.commitNumber > q.commitNumber
                            || p.log.subList(0, p.commitNumber).equals(q.log.subList(0, p.commitNumber)))));
            spec.reachable("two operations are committed", g -> g.exists(p -> p.commitNumber >= 2));
        }
    }
}
