package edits;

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
 * Copied from LastVoting. A coordinator that collects the same latest vote from a majority decides it at once.
 */
public final class AlreadyChosenVoting<V> extends CoordinatedProcess<V, V> {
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
                Stamped<V> latest = in.maxBy(Stamped::ts);
                vote = latest.x();
                if (latest.ts() > 0 && 2 * in.countOf(latest) > n()) {
                    decide(vote);
                }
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

    static final class Claims<V> implements Specification<AlreadyChosenVoting<V>> {
        @Override
        public void specify(Spec<AlreadyChosenVoting<V>> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());

            spec.invariant(
                            "a decision is locked",
                            g -> g.forAll(p -> !p.decided()
                                    || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()))
                    .after(AlreadyChosenVoting.Decide.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(AlreadyChosenVoting.Decide.class);
            spec.invariant("the flags are reset", g -> g.none(p -> p.commit || p.ready))
                    .after(AlreadyChosenVoting.Decide.class);
        }
    }
}
