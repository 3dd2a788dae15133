package dev.earshot.protocols.gossip;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * A register that is kept by gossip: each process holds the latest value it heard, and reads it once a majority holds that or
 * a later one.
 *
 * <p>Safe under any heard-of sets: a value that was read is not forgotten, and whoever asks a majority finds it or a later
 * one. All read if all hear of all once, and then of a majority.
 *
 * <p>Source: H. Attiya, A. Bar-Noy, D. Dolev, "Sharing memory robustly in message-passing systems", Journal of the ACM 42(1),
 * 1995; A. Demers and others, "Epidemic algorithms for replicated database maintenance", PODC 1987. Values are ordered by
 * their time of writing, which they carry. Each process writes its input at the start and reads once.
 *
 * @param <V> the values, a later one being greater
 */
public final class GossipRegister<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gossip());
    }

    final class Gossip extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (!decided() && 2 * in.count(v -> v.compareTo(x) >= 0) > n()) {
                decide(x);
            }
            if (!in.isEmpty() && in.max().compareTo(x) > 0) {
                x = in.max();
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<GossipRegister<V>> {
        @Override
        public void specify(Spec<GossipRegister<V>> spec) {
            spec.invariant(
                    "what was read, or a later value, a majority holds",
                    g -> g.forAll(p -> !p.decided() || 2 * g.count(q -> q.x.compareTo(p.decision()) >= 0) > g.n()));
            spec.invariant("values are written", (init, now) -> now.forAll(p -> init.exists(q -> q.x.equals(p.x))));
            spec.invariant("validity", Consensus.validity(p -> p.x));
            spec.property(
                    "no half of all holds only older values than one that was read",
                    g -> g.forAll(p -> !p.decided() || 2 * g.count(q -> q.x.compareTo(p.decision()) < 0) < g.n()));
            spec.step(
                    "a register only moves on",
                    (before, after) -> before.forAll(p -> after.at(p).x.compareTo(p.x) >= 0));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "two read different values",
                    g -> g.exists(p -> g.exists(
                            q -> p.decided() && q.decided() && !p.decision().equals(q.decision()))));
            spec.termination("all read")
                    .when(PerRound.complete())
                    .then("all hold the same", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.majority())
                    .then("all have read", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
