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

/**
 * The discovery of Zab: a prospective leader proposes an epoch above all that a majority has promised. Once a majority promises it, the
 * epoch is established, and starts from the latest history among them.
 *
 * <p>Safe under any heard-of sets: no two leaders establish the same epoch, and a leader lacks nothing that a majority has. Live in a
 * phase in which all hear of all.
 *
 * <p>Source: F. Junqueira, B. Reed, M. Serafini, "Zab: high-performance broadcast for primary-backup systems", DSN 2011, phase 1. A
 * history is given by its last transaction, which is the input. A leader puts out the history of its first epoch.
 *
 * @param <V> the transactions, a later one being greater
 */
public final class ZabDiscovery<V extends Comparable<V>> extends CoordinatedProcess<V, V> {
    V history;
    int promised;
    /** The epoch that it proposes in this phase, or 0. */
    int proposed;

    boolean follows;
    /** The last epoch that it has established, or 0. */
    int established;

    @Override
    protected void init(V input) {
        history = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new CurrentEpoch(), new NewEpoch(), new Acknowledge());
    }

    /** All tell the leader their promises; it goes beyond those of a majority. */
    final class CurrentEpoch extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(coord(), promised);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            proposed = in.isMajority() ? in.max() + 1 : 0;
        }
    }

    /** Who has promised only earlier epochs promises this one. */
    final class NewEpoch extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposed > 0) {
                out.broadcast(proposed);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            follows = in.has(coord()) && in.from(coord()) > promised;
            if (follows) {
                promised = in.from(coord());
            }
        }
    }

    /** Followers send their histories; a majority of them establishes the epoch. */
    final class Acknowledge extends ToCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (follows) {
                out.send(coord(), history);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isMajority()) {
                established = proposed;
                if (!decided()) {
                    decide(in.max());
                }
            }
            proposed = 0;
            follows = false;
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<ZabDiscovery<V>> {
        @Override
        public void specify(Spec<ZabDiscovery<V>> spec) {
            spec.invariant(
                    "epochs are of rounds so far",
                    g -> g.forAll(p -> 0 <= p.promised && p.promised <= g.round() && p.proposed <= g.round()));
            spec.invariant(
                    "a majority has promised what is established",
                    g -> g.forAll(p -> 2 * g.count(q -> q.promised >= p.established) > g.n()));
            spec.invariant(
                    "a proposed epoch is new",
                    g -> g.forAll(p -> p.proposed <= 0 || g.forAll(q -> q.established < p.proposed)));
            spec.invariant(
                            "followers have promised the proposal",
                            g -> g.forAll(p -> !p.follows || p.promised > 0 && p.promised == g.at(p.coord()).proposed))
                    .after(ZabDiscovery.NewEpoch.class);
            spec.invariant(
                    "an epoch has one leader",
                    g -> g.forAll(p ->
                            g.forAll(q -> p.established == 0 || p.established != q.established || p.id() == q.id())));
            spec.invariant(
                    "a majority has no more than the leader",
                    g -> g.forAll(p ->
                            !p.decided() || 2 * g.count(q -> q.history.compareTo(p.decision()) <= 0) > g.n()));
            spec.property(
                    "a leader lacks nothing that a majority has",
                    g -> g.forAll(p ->
                            !p.decided() || 2 * g.count(q -> q.history.compareTo(p.decision()) > 0) <= g.n()));
            spec.step(
                    "epochs grow",
                    (before, after) -> after.forAll(p -> p.established == before.at(p).established
                            || before.forAll(q -> q.established < p.established)));
            spec.step(
                    "no promise is taken back",
                    (before, after) -> before.forAll(p -> p.promised <= after.at(p).promised));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("a second epoch is established", g -> g.exists(p -> p.established > 1));
            spec.termination("an epoch is established in a good phase")
                    .when(PerRound.complete())
                    .then(
                            "the proposal is above all promises",
                            g -> g.forAll(p -> g.at(p.coord()).proposed > p.promised))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all follow", g -> g.forAll(p -> p.follows))
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then("there is a leader", g -> g.exists(p -> p.decided() && p.established == p.promised));
            spec.decidesByMajority();
        }
    }
}
