package dev.earshot.protocols.consensus;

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
 * Paxos for one slot of a log: the first coordinator proposes at once, since nothing can have been accepted before, and
 * each later one proposes the most recently accepted value that a majority knows.
 *
 * <p>Safe under any heard-of sets. Live in a phase whose coordinator hears of a majority in the first round, in which the
 * first coordinator needs to hear of nobody, and is heard by all in the second, if all hear of a majority in the third. So
 * the first phase takes two message delays. It tolerates f &lt; n/2 crashes.
 *
 * <p>Source: L. Lamport, "Paxos made simple", ACM SIGACT News 32(4), 2001, sections 2 and 3: Collect is phase 1 there,
 * Propose 2a, and Accept 2b. Phases count from 0 here, so a timestamp is the phase plus one, and 0 says that nothing was
 * accepted.
 *
 * @param <V> the values
 */
public final class Paxos<V> extends CoordinatedProcess<V, V> {
    /** What a process has accepted, if anything, and when. */
    record Accepted<V>(Optional<V> value, int ts) {}

    V mine;
    Optional<V> accepted = Optional.empty();
    int ts;
    Optional<V> proposal = Optional.empty();

    @Override
    protected void init(V input) {
        mine = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Accept());
    }

    /** The coordinator picks a most recent value of a majority, or its own if none has one, as in the first phase. */
    final class Collect extends ToCoordinator<Accepted<V>> {
        @Override
        public void send(Outbox<Accepted<V>> out) {
            if (phase() > 0) {
                out.send(coord(), new Accepted<>(accepted, ts));
            }
        }

        @Override
        public void update(Mailbox<Accepted<V>> in) {
            if (id() != coord()) {
                return;
            }
            if (phase() == 0) {
                proposal = Optional.of(mine);
            } else if (in.isMajority()) {
                proposal = Optional.of(in.maxBy(Accepted::ts).value().orElse(mine));
            }
        }

        @Override
        public boolean enough(Mailbox<Accepted<V>> in) {
            return phase() == 0 || super.enough(in);
        }
    }

    /** The coordinator announces its proposal; who hears it accepts it, with the timestamp of this phase. */
    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (proposal.isPresent()) {
                out.broadcast(proposal.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                accepted = Optional.of(in.from(coord()));
                ts = phase() + 1;
            }
            proposal = Optional.empty();
        }
    }

    /** Who accepted it says so to all; who hears a majority say so decides. */
    final class Accept extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ts == phase() + 1) {
                out.broadcast(accepted.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<Paxos<V>> {
        @Override
        public void specify(Spec<Paxos<V>> spec) {
            spec.invariant(
                    "a decision is locked: of a majority, whoever has as recent a timestamp accepted the same value",
                    g -> g.forAll(p -> !p.decided()
                            || 2
                                            * g.count(q -> q.ts > 0
                                                    && g.forAll(r -> r.ts < q.ts
                                                            || r.accepted.equals(Optional.of(p.decision()))))
                                    > g.n()));
            spec.invariant(
                    "after a decision only its value is proposed",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(q ->
                                    q.proposal.isEmpty() || q.proposal.get().equals(p.decision()))));
            spec.invariant("what was proposed is over", g -> g.none(p -> p.proposal.isPresent()))
                    .after(Paxos.Propose.class, Paxos.Accept.class);
            spec.invariant(
                    "what is accepted in one phase is the same",
                    g -> g.forAll(p -> g.forAll(q -> p.ts != q.ts || p.accepted.equals(q.accepted))));
            spec.invariant(
                    "who has a timestamp has accepted", g -> g.forAll(p -> p.accepted.isPresent() == (p.ts > 0)));
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> 0 <= p.ts && p.ts <= g.phase()))
                    .after(Paxos.Collect.class, Paxos.Accept.class);
            spec.invariant("timestamps are of phases so far", g -> g.forAll(p -> 0 <= p.ts && p.ts <= g.phase() + 1))
                    .after(Paxos.Propose.class);
            spec.invariant(
                    "inputs stay",
                    (init, now) -> now.forAll(p -> init.at(p).mine.equals(p.mine)));
            spec.invariant(
                    "what is accepted is an input",
                    (init, now) ->
                            now.forAll(p -> p.accepted.isEmpty() || init.exists(q -> q.mine.equals(p.accepted.get()))));
            spec.invariant(
                    "proposals are inputs",
                    (init, now) ->
                            now.forAll(p -> p.proposal.isEmpty() || init.exists(q -> q.mine.equals(p.proposal.get()))));
            spec.invariant("validity", Consensus.validity(p -> p.mine));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(
                            "the coordinator hears of a majority, unless the phase is the first",
                            g -> g.phase() == 0 || g.forAll(p -> 2 * g.heardCount(g.at(p.coord())) > g.n()))
                    .then(
                            "the coordinator has a proposal",
                            g -> g.forAll(p -> g.at(p.coord()).proposal.isPresent()))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have accepted it", g -> g.forAll(p -> p.ts == g.phase() + 1))
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
