package library;

import dev.earshot.specs.Ballots;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** The catalogue's ShortLastVoting, with the invariants of {@link Ballots} and good rounds whose claims are inferred. */
public final class Balloted<V> extends CoordinatedProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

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

    /** Who adopted it says so to all; who hears a majority say so decides. The phase ends for everybody. */
    final class Decide extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
            commit = false;
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<Balloted<V>> {
        @Override
        public void specify(Spec<Balloted<V>> spec) {
            Ballots.claim(spec, p -> p.x, p -> p.ts, p -> p.commit, p -> p.vote, (p, k) -> 2 * k > p.n());
            spec.invariant("no vote before the proposal", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(Balloted.Collect.class, Balloted.Decide.class);
            spec.property("agreement", Consensus.agreement());
            spec.termination("all decide in a good phase")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
