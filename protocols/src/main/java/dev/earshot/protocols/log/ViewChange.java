package dev.earshot.protocols.log;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Viewstamped Replication, one slot of its log: the primary of a new view takes over the latest log that a majority
 * knows, and adds its own operation only where that has none.
 *
 * <p>Safe under any heard-of sets. Live in a view whose primary hears of a majority in the first round and in the fourth, and
 * is heard by all in the others: it tolerates f &lt; n/2 crashes.
 *
 * <p>Source: B. Liskov, J. Cowling, "Viewstamped replication revisited", MIT-CSAIL-TR-2012-021, sections 4.1 and 4.2. Each
 * phase is a view here, so that nobody has to ask for one (StartViewChange). Of two logs the later is the one of the later
 * view and, of the same view, the longer one, which is the one that has an operation in this slot.
 *
 * @param <V> the operations
 */
public final class ViewChange<V> extends CoordinatedProcess<V, V> {
    /** What a log says of this slot, and the last view in which it was so; views count from 1, and 0 is before the first. */
    record Log<V>(Optional<V> operation, int view) {}

    V request;
    Optional<V> operation = Optional.empty();
    int view;

    @Override
    protected void init(V input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new DoViewChange(), new StartView(), new Prepare(), new PrepareOk(), new Commit());
    }

    /** All tell the new primary their logs; of a majority it takes over the latest. */
    final class DoViewChange extends ToCoordinator<Log<V>> {
        @Override
        public void send(Outbox<Log<V>> out) {
            out.send(coord(), new Log<>(operation, view));
        }

        @Override
        public void update(Mailbox<Log<V>> in) {
            if (id() == coord() && in.isMajority()) {
                int last = in.max(Log::view);
                operation = in.exists(
                                log -> log.view() == last && log.operation().isPresent())
                        ? in.any(log -> log.view() == last && log.operation().isPresent())
                                .operation()
                        : Optional.empty();
                view = phase() + 1;
            }
        }
    }

    /** The primary sends its log, which replaces those of all that hear it. */
    final class StartView extends FromCoordinator<Log<V>> {
        @Override
        public void send(Outbox<Log<V>> out) {
            if (id() == coord() && view == phase() + 1) {
                out.broadcast(new Log<>(operation, view));
            }
        }

        @Override
        public void update(Mailbox<Log<V>> in) {
            if (in.has(coord())) {
                operation = in.from(coord()).operation();
                view = phase() + 1;
            }
            if (id() == coord() && view == phase() + 1 && operation.isEmpty()) {
                operation = Optional.of(request);
            }
        }
    }

    /** The primary sends the operation of this slot; who is in its view adds it to the log. */
    final class Prepare extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord() && view == phase() + 1) {
                out.broadcast(operation.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord()) && view == phase() + 1) {
                operation = Optional.of(in.from(coord()));
            }
        }
    }

    /** Who has it in its log tells the primary, which commits it once a majority has. */
    final class PrepareOk extends ToCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (view == phase() + 1 && operation.isPresent()) {
                out.send(coord(), operation.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (id() == coord() && in.isMajority()) {
                decide(in.any());
            }
        }
    }

    /** The primary tells what is committed. */
    final class Commit extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord() && decided()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
        }
    }

    static final class Claims<V> implements Specification<ViewChange<V>> {
        @Override
        public void specify(Spec<ViewChange<V>> spec) {
            spec.invariant(
                    "what is committed stays: of a majority, whoever has as late a log has the same operation",
                    g -> g.forAll(p -> !p.decided()
                            || 2
                                            * g.count(q -> q.has(p.decision())
                                                    && g.forAll(r -> r.view < q.view
                                                            || r.view == q.view && r.operation.isEmpty()
                                                            || r.has(p.decision())))
                                    > g.n()));
            spec.invariant("logs are of earlier views", g -> g.forAll(p -> p.view <= g.phase()))
                    .after(ViewChange.Commit.class);
            spec.invariant(
                            "only the primary has started the view",
                            g -> g.forAll(p -> p.view <= g.phase() || p.view == g.phase() + 1 && p.id() == p.coord()))
                    .after(ViewChange.DoViewChange.class);
            spec.invariant(
                            "in a view there is one log, or none yet",
                            g -> g.forAll(p -> p.view <= g.phase()
                                    || p.view == g.phase() + 1
                                            && g.at(p.coord()).view == p.view
                                            && g.at(p.coord()).operation.isPresent()
                                            && (p.operation.isEmpty()
                                                    || p.operation.equals(g.at(p.coord()).operation))))
                    .after(ViewChange.StartView.class, ViewChange.Prepare.class, ViewChange.PrepareOk.class);
            spec.invariant(
                    "operations are requests",
                    (init, now) -> now.forAll(p -> p.operation.isEmpty() || init.exists(q -> p.has(q.request))));
            Consensus.claim(spec, p -> p.request);
            spec.reachable("one commits before another", Consensus.someDecided());
            spec.termination("all commit in a good view")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then("the primary has started the view", g -> g.forAll(p -> g.at(p.coord()).view == g.phase() + 1))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all are in the view", g -> g.forAll(p -> p.view == g.phase() + 1))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then(
                            "all have its operation",
                            g -> g.forAll(p -> p.view == g.phase() + 1 && p.operation.isPresent()))
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then(
                            "the primary has committed",
                            g -> g.forAll(p -> g.at(p.coord()).decided()))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have committed", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }

    private boolean has(V value) {
        return operation.isPresent() && operation.get().equals(value);
    }
}
