// A modified copy of LastVoting from Earshot 0.10.0, Apache License 2.0.
package org.example;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Paxos in the Heard-Of model, four rounds per phase: the phase's coordinator proposes the value with the most recent
 * timestamp that a quorum knows, and announces it once a quorum has adopted it.
 *
 * <p>Safe under any heard-of sets. Live in a phase whose coordinator hears of a quorum in the first and third round
 * and is heard by all in the second and fourth.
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
public final class MyLastVoting<V> extends CoordinatedProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

    /** All that an acknowledgement says is that it was sent. */
    record Ack() {}

    V x;
    int ts;
    V vote;
    boolean commit;
    boolean ready;

    /** Whether these processes are a quorum. Any two quorums must have a process in common. */
    boolean isQuorum(PidSet voters) {
        return 2 * voters.size() > n();
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    /** All tell the coordinator what they hold; of a quorum it picks a most recent value. */
    final class Collect extends ToCoordinator<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.send(coord(), new Stamped<>(x, ts));
        }

        @Override
        public boolean enough(Mailbox<Stamped<V>> in) {
            return id() != coord() || isQuorum(in.senders());
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id() == coord() && isQuorum(in.senders())) {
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

    /** Who adopted it acknowledges; with a quorum of acknowledgements the coordinator is ready. */
    final class Acknowledge extends ToCoordinator<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            if (ts == phase() + 1) {
                out.send(coord(), new Ack());
            }
        }

        @Override
        public boolean enough(Mailbox<Ack> in) {
            return id() != coord() || isQuorum(in.senders());
        }

        @Override
        public void update(Mailbox<Ack> in) {
            if (id() == coord() && isQuorum(in.senders())) {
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

    static final class Claims<V> implements Specification<MyLastVoting<V>> {
        @Override
        public void specify(Spec<MyLastVoting<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when("the coordinator hears of a quorum", g -> g.forAll(p -> p.isQuorum(g.heardOf(g.at(p.coord())))))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when("the coordinator hears of a quorum", g -> g.forAll(p -> p.isQuorum(g.heardOf(g.at(p.coord())))))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided())
                    .tolerates("fewer than n/2");
            spec.decidesByMajority();

            // Why the algorithm is safe, said of the state between two phases. If your change makes one of these
            // invariants false, adapt it or delete it: verify tries to infer what is missing.
            spec.invariant(
                            "a decision is locked",
                            g -> g.forAll(p -> !p.decided()
                                    || p.isQuorum(g.those(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))))))
                    .after(MyLastVoting.Decide.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(MyLastVoting.Decide.class);
            spec.invariant("the flags are reset", g -> g.none(p -> p.commit || p.ready))
                    .after(MyLastVoting.Decide.class);
        }
    }
}
