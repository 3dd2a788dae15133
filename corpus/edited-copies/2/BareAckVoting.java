// A modified copy of ShortLastVoting from Earshot 0.10.0, Apache License 2.0.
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
 * ShortLastVoting, changed: acknowledgements carry no value, so only a process that adopted the proposal itself
 * decides.
 *
 * @param <V> the values
 */
public final class BareAckVoting<V> extends CoordinatedProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

    /** All that an acknowledgement says is that it was sent. */
    record Ack() {}

    V x;
    int ts;
    V vote;
    boolean commit;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Decide());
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

    /** Who adopted it says so to all, and decides on hearing a majority say so. */
    final class Decide extends Round<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            if (ts == phase() + 1) {
                out.broadcast(new Ack());
            }
        }

        @Override
        public void update(Mailbox<Ack> in) {
            if (ts == phase() + 1 && in.isMajority()) {
                decide(x);
            }
            commit = false;
        }

        @Override
        public boolean enough(Mailbox<Ack> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<BareAckVoting<V>> {
        @Override
        public void specify(Spec<BareAckVoting<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided())
                    .tolerates("fewer than n/2");
            spec.decidesByMajority();

            // Why the algorithm is safe, said of the state between two phases. If your change makes one of these
            // invariants false, adapt it or delete it: verify tries to infer what is missing.
            spec.invariant(
                            "a decision is locked",
                            g -> g.forAll(p -> !p.decided()
                                    || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()))
                    .after(BareAckVoting.Decide.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(BareAckVoting.Decide.class);
            spec.invariant("the flag is reset", g -> g.none(p -> p.commit))
                    .after(BareAckVoting.Decide.class);
        }
    }
}
