package dev.earshot.protocols.gossip;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * A counter that only grows, kept by gossip: each process counts its own events, and keeps of every other the highest count that it
 * has heard. The value is the sum.
 *
 * <p>Safe under any heard-of sets: no event is counted that has not happened, and none is forgotten. Once the events are over, one round
 * in which all hear of all makes all copies equal.
 *
 * <p>Source: M. Shapiro, N. Preguica, C. Baquero, M. Zawirski, "Conflict-free replicated data types", SSS 2011 (the G-Counter). The input
 * is the number of a process's events, one in each round. A process puts out its counts once a majority tells the same.
 */
public final class GossipCounter extends DecidingProcess<Integer, PidMap<Integer>> {
    int events;
    PidMap<Integer> counts;

    @Override
    protected void init(Integer input) {
        events = input;
        counts = PidMap.of(n(), q -> 0);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gossip());
    }

    int own() {
        return counts.get(id());
    }

    final class Gossip extends Round<PidMap<Integer>> {
        @Override
        public void send(Outbox<PidMap<Integer>> out) {
            out.broadcast(counts);
        }

        @Override
        public void update(Mailbox<PidMap<Integer>> in) {
            if (!decided() && own() >= events && 2 * in.countOf(counts) > n()) {
                decide(counts);
            }
            if (!in.isEmpty()) {
                counts = PidMap.of(n(), q -> Math.max(counts.get(q), in.max(m -> m.get(q))));
            }
            if (own() < events) {
                counts = counts.with(id(), own() + 1);
            }
        }
    }

    static final class Claims implements Specification<GossipCounter> {
        @Override
        public void specify(Spec<GossipCounter> spec) {
            spec.invariant(
                    "no copy is ahead of the owner",
                    g -> g.forAll(p -> g.forAll(q -> p.counts.get(q.id()) <= q.own())));
            spec.invariant("the owner counts events only", g -> g.forAll(p -> p.own() <= Math.max(0, p.events)));
            spec.property(
                    "nothing is counted twice",
                    g -> g.forAll(p -> g.forAll(q -> p.counts.get(q.id()) <= Math.max(0, q.events))));
            spec.step(
                    "counts only grow",
                    (before, after) -> before.forAll(p -> before.forAll(
                            q -> p.counts.get(q.id()) <= after.at(p).counts.get(q.id()))));
            spec.step(
                    "an event is counted in each round until they are over",
                    (before, after) -> before.forAll(
                            p -> p.own() >= p.events || after.at(p).own() - 1L == p.own()));
            spec.step(
                    "what is put out has all own events, and is the copy of a majority",
                    (before, after) -> before.forAll(p -> p.decided()
                            || !after.at(p).decided()
                            || p.own() >= p.events
                                    && after.at(p).decided(p.counts)
                                    && 2 * before.count(q -> q.counts.equals(p.counts)) > before.n()));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("two copies differ", g -> g.exists(p -> g.exists(q -> !p.counts.equals(q.counts))));
            spec.termination("the copies converge")
                    .from("the events are over", g -> g.forAll(p -> p.own() >= p.events))
                    .when(PerRound.complete())
                    .then("all copies are equal", g -> g.forAll(p -> g.forAll(q -> p.counts.get(q.id()) == q.own())));
            spec.termination("equal copies are put out")
                    .from(
                            "the events are over, and all have one copy",
                            g -> g.forAll(p -> p.own() >= p.events && g.forAll(q -> q.counts.equals(p.counts))))
                    .when(PerRound.majority())
                    .then("all have put it out", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
