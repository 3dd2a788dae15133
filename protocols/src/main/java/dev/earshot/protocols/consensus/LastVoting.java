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

/**
 * Paxos in the Heard-Of model, four rounds per phase: the phase's coordinator proposes the value with the most recent
 * timestamp that a majority knows, and announces it once a majority has adopted it.
 *
 * <p>Safe under any heard-of sets. Live in a phase whose coordinator hears of a majority in the first and third round
 * and is heard by all in the second and fourth: it tolerates f &lt; n/2 crashes.
 *
 * <p>Source: B. Charron-Bost, A. Schiper, "The Heard-Of model: computing in distributed systems with benign faults",
 * Distributed Computing 22(1), 2009, algorithm 4 (LastVoting); after L. Lamport, "The part-time parliament", ACM TOCS
 * 16(2), 1998. Phases count from 0 here, so a timestamp is the phase plus one, and 0 is that of an initial value. What
 * the paper writes as a vote of "?" is a commit of false: a vote counts only while its process has committed.
 *
 * <p>A process for which a round holds nothing does not wait in it, so only the coordinator can be delayed in the first
 * and third round. A timeout of the second and fourth round covers the round before it too: two message delays.
 *
 * @param <V> the values
 */
public final class LastVoting<V> extends CoordinatedProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

    /** All that an acknowledgement says is that it was sent. */
    record Ack() {}

    V x;
    int ts;
    V vote;
    boolean commit;
    boolean ready;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    /** All tell the coordinator what they hold; of a majority it picks a most recent value. */
    final class Collect extends ToCoordinator<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.send(coord(), new Stamped<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id() == coord() && in.isMajority()) {
                vote = in.maxBy(Stamped::ts).x();
                commit = true;
            }
        }
    }

    /** The coordinator proposes its vote; who hears it adopts it, with the timestamp of this phase. */
    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord() && commit) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    /** Who adopted it acknowledges; with a majority of acknowledgements the coordinator is ready. */
    final class Acknowledge extends ToCoordinator<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            if (ts == phase() + 1) {
                out.send(coord(), new Ack());
            }
        }

        @Override
        public void update(Mailbox<Ack> in) {
            if (id() == coord() && in.isMajority()) {
                ready = true;
            }
        }
    }

    /** A ready coordinator announces its vote; who hears it decides. The phase ends for everybody, heard or not. */
    final class Decide extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord() && ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            commit = false;
            ready = false;
        }
    }

    static final class Claims<V> implements Specification<LastVoting<V>> {
        @Override
        public void specify(Spec<LastVoting<V>> spec) {
            spec.invariant(
                    "a decision is locked: of a majority, whoever has as recent a timestamp holds the same value",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()));
            spec.invariant(
                    "after a decision only its value is voted for",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> !q.commit || q.vote.equals(p.decision()))));
            spec.invariant("only a committed process is ready", g -> g.forAll(p -> !p.ready || p.commit));
            spec.invariant("a phase starts with nobody committed", g -> g.none(p -> p.commit))
                    .after(LastVoting.Decide.class);
            spec.invariant("nobody is ready before the vote is acknowledged", g -> g.none(p -> p.ready))
                    .after(LastVoting.Collect.class, LastVoting.Propose.class);
            spec.invariant(
                            "a majority has acknowledged before the coordinator is ready",
                            g -> g.none(p -> p.ready) || 2 * g.count(p -> p.ts == g.phase() + 1) > g.n())
                    .after(LastVoting.Acknowledge.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(LastVoting.Collect.class, LastVoting.Decide.class);
            spec.invariant("timestamps are of phases so far", g -> g.forAll(p -> p.ts <= g.phase() + 1))
                    .after(LastVoting.Propose.class, LastVoting.Acknowledge.class);
            spec.invariant(
                            "this phase's timestamp comes with the coordinator's vote",
                            g -> g.forAll(p -> p.ts <= g.phase()
                                    || g.at(p.coord()).commit
                                            && g.at(p.coord()).vote.equals(p.x)))
                    .after(LastVoting.Propose.class, LastVoting.Acknowledge.class);
            spec.invariant(
                    "votes are inputs",
                    (init, now) -> now.forAll(p -> !p.commit || init.exists(q -> q.x.equals(p.vote))));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then("the coordinator has committed", g -> g.forAll(p -> g.at(p.coord()).commit))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have this phase's timestamp", g -> g.forAll(p -> p.ts == g.phase() + 1))
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then("the coordinator is ready", g -> g.forAll(p -> g.at(p.coord()).ready))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
