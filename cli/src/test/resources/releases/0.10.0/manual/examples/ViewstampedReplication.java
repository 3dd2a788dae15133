package examples;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Viewstamped Replication Revisited (Liskov and Cowling, 2012): normal operation and view changes.
 *
 * <p>Changed: PREPARE carries the whole log, so it also serves as STARTVIEW, COMMIT and state transfer; the op-number is
 * the length of the log; coins stand for timeouts and clients. Left out: recovery, reconfiguration, the client table.
 */
public final class ViewstampedReplication extends RoundProcess<Integer, Integer> {
    enum Status {
        NORMAL,
        VIEW_CHANGE
    }

    record ViewChange(int view, List<Integer> log, int lastNormalView, int commitNumber) {}

    record Update(int view, List<Integer> log, int commitNumber) {}

    record Ok(int view, int opNumber) {}

    Integer request;
    int viewNumber;
    Status status = Status.NORMAL;
    int lastNormalView;
    List<Integer> log = new ArrayList<>();
    int commitNumber;
    boolean supported;
    boolean heardPrimary;

    @Override
    protected void init(Integer input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new StartViewChange(), new DoViewChange(), new Prepare(), new PrepareOk());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    Pid primary() {
        return rotating(viewNumber);
    }

    boolean leads() {
        return status == Status.NORMAL && id().equals(primary());
    }

    final class StartViewChange extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (status == Status.VIEW_CHANGE) {
                out.broadcast(viewNumber);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty() && in.max() > viewNumber) {
                viewNumber = in.max();
                status = Status.VIEW_CHANGE;
            }
            // f others, where n = 2f + 1
            supported = status == Status.VIEW_CHANGE
                    && in.where(v -> v == viewNumber).senders().without(id()).size() >= n() / 2;
        }
    }

    final class DoViewChange extends Round<ViewChange> {
        @Override
        public void send(Outbox<ViewChange> out) {
            if (supported) {
                out.send(primary(), new ViewChange(viewNumber, List.copyOf(log), lastNormalView, commitNumber));
            }
        }

        @Override
        public void update(Mailbox<ViewChange> in) {
            Mailbox<ViewChange> current = in.where(m -> m.view() == viewNumber);
            if (status == Status.VIEW_CHANGE && current.isMajority()) {
                log = new ArrayList<>(current.maxBy(ViewChange::lastNormalView, m -> m.log().size()).log());
                commitNumber = Math.max(commitNumber, current.max(ViewChange::commitNumber));
                status = Status.NORMAL;
                lastNormalView = viewNumber;
            }
            if (leads() && log.size() < Integer.MAX_VALUE && coin()) {
                log.add(request);
            }
        }
    }

    final class Prepare extends Round<Update> {
        @Override
        public void send(Outbox<Update> out) {
            if (leads()) {
                out.broadcast(new Update(viewNumber, List.copyOf(log), commitNumber));
            }
        }

        @Override
        public void update(Mailbox<Update> in) {
            heardPrimary = in.exists(m -> m.view() >= viewNumber);
            if (heardPrimary) {
                Update m = in.maxBy(Update::view);
                viewNumber = m.view();
                lastNormalView = m.view();
                status = Status.NORMAL;
                log = new ArrayList<>(m.log());
                commitNumber = Math.max(commitNumber, m.commitNumber());
            }
        }
    }

    final class PrepareOk extends Round<Ok> {
        @Override
        public void send(Outbox<Ok> out) {
            if (status == Status.NORMAL) {
                out.send(primary(), new Ok(viewNumber, log.size()));
            }
        }

        @Override
        public void update(Mailbox<Ok> in) {
            if (leads()) {
                if (in.countOf(new Ok(viewNumber, log.size())) > n() / 2) {
                    commitNumber = log.size();
                }
            } else if (!heardPrimary && viewNumber < Integer.MAX_VALUE && coin()) {
                viewNumber++;
                status = Status.VIEW_CHANGE;
            }
        }
    }

    // The rest is the proof. It ranks the logs as a view change does.

    static boolean samePrefix(ViewstampedReplication p, ViewstampedReplication q, int length) {
        return length <= p.log.size()
                && length <= q.log.size()
                && IntStream.range(0, length).allMatch(i -> p.log.get(i).equals(q.log.get(i)));
    }

    /** Whether a view change prefers the log of q. */
    boolean behind(ViewstampedReplication q) {
        return lastNormalView < q.lastNormalView || (lastNormalView == q.lastNormalView && log.size() < q.log.size());
    }

    static final class Claims implements Specification<ViewstampedReplication> {
        @Override
        public void specify(Spec<ViewstampedReplication> spec) {
            spec.property("committed operations agree", g -> g.forAll(p -> g.forAll(q ->
                    samePrefix(p, q, Math.min(p.commitNumber, q.commitNumber)))));
            spec.step("committed operations survive", (before, after) -> before.forAll(p ->
                    after.at(p).commitNumber >= p.commitNumber && samePrefix(p, after.at(p), p.commitNumber)));
            spec.reachable("an operation is committed", g -> g.exists(p -> p.commitNumber > 0));

            // 1. Each process keeps its numbers in order.
            spec.invariant("views", g -> g.forAll(p -> 0 <= p.lastNormalView && p.lastNormalView <= p.viewNumber
                    && (p.status == Status.NORMAL) == (p.lastNormalView == p.viewNumber)));
            spec.invariant("commits are in the log", g -> g.forAll(p ->
                    0 <= p.commitNumber && p.commitNumber <= p.log.size()));

            // 2. The logs of a view are copies of its primary's log, which only grows.
            spec.invariant("the primary is not behind", g -> g.forAll(p -> g.forAll(q ->
                    !p.id().equals(q.rotating(q.lastNormalView)) || !p.behind(q))));
            spec.invariant("logs of one view agree", g -> g.forAll(p -> g.forAll(q ->
                    p.lastNormalView != q.lastNormalView || samePrefix(p, q, Math.min(p.log.size(), q.log.size())))));

            // 3. Once a view has begun, no earlier one finds a majority, and so none commits.
            spec.invariant("a majority entered each view", g -> g.forAll(p ->
                    2 * g.count(r -> r.viewNumber >= p.lastNormalView) > g.n()));

            // 4. A log that lacks a commit neither replaces the log of its holder, nor wins a view change.
            spec.invariant("who lacks a commit is behind its holder", g -> g.forAll(p -> g.forAll(q ->
                    samePrefix(p, q, q.commitNumber) || p.behind(q))));
            spec.invariant("who lacks a commit is behind a majority", g -> g.forAll(p -> g.forAll(q ->
                    samePrefix(p, q, q.commitNumber) || 2 * g.count(r -> p.behind(r)) > g.n())));
        }
    }
}
