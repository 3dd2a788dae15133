// A modified copy of LastVoting from Earshot 0.10.0, Apache License 2.0.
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
import java.util.Optional;

/**
 * LastVoting, changed: there is no fourth round. The coordinator decides on its acknowledgements, and decisions
 * travel with the estimates of the next phase, which go to all.
 *
 * @param <V> the values
 */
public final class PiggybackVoting<V> extends CoordinatedProcess<V, V> {
    /** A value and the timestamp of its last vote, and the decision if there is one. */
    record Stamped<V>(V x, int ts, Optional<V> result) {}

    /** All that an acknowledgement says is that it was sent. */
    record Ack() {}

    V x;
    int ts;
    V vote;
    boolean commit;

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
        return List.of(new Collect(), new Propose(), new Acknowledge());
    }

    /** All tell the coordinator what they hold; of a quorum it picks a most recent value. */
    final class Collect extends Round<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.broadcast(new Stamped<>(x, ts, output()));
        }

        @Override
        public boolean enough(Mailbox<Stamped<V>> in) {
            return in.isComplete();
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id() == coord() && isQuorum(in.senders())) {
                vote = in.maxBy(Stamped::ts).x();
                commit = true;
            }
            if (in.exists(s -> s.result().isPresent())) {
                decide(in.any(s -> s.result().isPresent()).result().get());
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

    /** Who adopted it acknowledges; with a quorum of acknowledgements the coordinator decides. */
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
                decide(vote);
            }
            commit = false;
        }
    }

    static final class Claims<V> implements Specification<PiggybackVoting<V>> {
        @Override
        public void specify(Spec<PiggybackVoting<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when("the coordinator hears of a quorum", g -> g.forAll(p -> p.isQuorum(g.heardOf(g.at(p.coord())))))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when("the coordinator hears of a quorum", g -> g.forAll(p -> p.isQuorum(g.heardOf(g.at(p.coord())))))
                    .then()
                    .when("all hear of all", g -> g.forAll(p -> g.heardCount(p) == g.n()))
                    .then("all have decided", Consensus.allDecided());

            // Why the algorithm is safe, said of the state between two phases. If your change makes one of these
            // invariants false, adapt it or delete it: verify tries to infer what is missing.
            spec.invariant(
                            "a decision is locked",
                            g -> g.forAll(p -> !p.decided()
                                    || p.isQuorum(g.those(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))))))
                    .after(PiggybackVoting.Acknowledge.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(PiggybackVoting.Acknowledge.class);
            spec.invariant("the flag is reset", g -> g.none(p -> p.commit))
                    .after(PiggybackVoting.Acknowledge.class);
        }
    }
}
