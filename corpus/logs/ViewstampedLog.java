package unseen;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * "Viewstamped Replication Revisited" (Liskov, Cowling 2012): a view change, then one request in the normal case.
 * The view number is the phase, and the primary is its coordinator.
 * Left out: StartViewChange, the client table, recovery, state transfer and reconfiguration.
 */
public final class ViewstampedLog extends CoordinatedProcess<Integer, Integer> {
    enum Status { NORMAL, VIEW_CHANGE }

    record DoViewChange(List<Integer> log, int lastNormalView, int commitNumber) {}

    record StartView(List<Integer> log, int commitNumber) {}

    record Prepare(int operation, int opNumber) {}

    private int request;
    private Status status = Status.VIEW_CHANGE;
    private int lastNormalView = -1;
    private final List<Integer> log = new ArrayList<>();
    private int commitNumber;

    @Override
    protected void init(Integer input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new ChangeView(), new BeginView(), new Prepares(), new PrepareOks(), new Commits());
    }

    private boolean isActivePrimary() {
        return status == Status.NORMAL && coord().equals(id());
    }

    private void enterView(List<Integer> newLog, int committed) {
        log.clear();
        log.addAll(newLog);
        commitNumber = Math.max(commitNumber, committed);
        lastNormalView = phase();
        status = Status.NORMAL;
    }

    final class ChangeView extends ToCoordinator<DoViewChange> {
        @Override
        public void send(Outbox<DoViewChange> out) {
            out.send(coord(), new DoViewChange(List.copyOf(log), lastNormalView, commitNumber));
        }

        @Override
        public void update(Mailbox<DoViewChange> in) {
            status = Status.VIEW_CHANGE;
            if (in.isMajority()) {
                DoViewChange best = in.stream()
                        .max(Comparator.comparingInt(DoViewChange::lastNormalView)
                                .thenComparingInt(m -> m.log().size()))
                        .orElseThrow();
                enterView(best.log(), in.max(DoViewChange::commitNumber));
            }
        }
    }

    final class BeginView extends FromCoordinator<StartView> {
        @Override
        public void send(Outbox<StartView> out) {
            if (isActivePrimary()) {
                out.broadcast(new StartView(List.copyOf(log), commitNumber));
            }
        }

        @Override
        public void update(Mailbox<StartView> in) {
            if (isActivePrimary()) {
                log.add(request);
            } else if (in.has(coord())) {
                enterView(in.from(coord()).log(), in.from(coord()).commitNumber());
            }
        }
    }

    final class Prepares extends FromCoordinator<Prepare> {
        @Override
        public void send(Outbox<Prepare> out) {
            if (isActivePrimary()) {
                out.broadcast(new Prepare(request, log.size()));
            }
        }

        @Override
        public void update(Mailbox<Prepare> in) {
            if (status == Status.NORMAL && in.has(coord()) && in.from(coord()).opNumber() == log.size() + 1) {
                log.add(in.from(coord()).operation());
            }
        }
    }

    final class PrepareOks extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (status == Status.NORMAL) {
                out.send(coord(), log.size());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (isActivePrimary() && 2 * in.countOf(log.size()) > n()) {
                commitNumber = log.size();
            }
        }
    }

    final class Commits extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (isActivePrimary()) {
                out.broadcast(commitNumber);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (status == Status.NORMAL && in.has(coord())) {
                commitNumber = Math.max(commitNumber, Math.min(in.from(coord()), log.size()));
            }
        }
    }

    static final class Claims implements Specification<ViewstampedLog> {
        private static boolean agreeUpTo(ViewstampedLog a, ViewstampedLog b, int count) {
            if (a.log.size() < count || b.log.size() < count) {
                return false;
            }
            return IntStream.range(0, a.log.size()).allMatch(i -> i >= count || a.log.get(i).equals(b.log.get(i)));
        }

        @Override
        public void specify(Spec<ViewstampedLog> spec) {
            spec.property("committed operations agree",
                    g -> g.forAll(p -> g.forAll(q -> agreeUpTo(p, q, Math.min(p.commitNumber, q.commitNumber)))));
            spec.property("operations were requested",
                    g -> g.forAll(p -> p.log.stream().allMatch(op -> g.exists(q -> q.request == op))));
            spec.step("committed operations survive", (before, after) -> before.forAll(
                    p -> after.at(p).commitNumber >= p.commitNumber && agreeUpTo(p, after.at(p), p.commitNumber)));
            spec.reachable("an operation commits", g -> g.exists(p -> p.commitNumber > 0));
        }
    }
}
