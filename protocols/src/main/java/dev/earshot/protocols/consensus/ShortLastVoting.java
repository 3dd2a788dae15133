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
 * Paxos in the Heard-Of model, three rounds per phase: as {@link LastVoting}, but the acknowledgements go to all, and
 * who hears a majority of them decides.
 *
 * <p>Safe under any heard-of sets. Live in a phase whose coordinator hears of a majority in the first round and is
 * heard by all in the second, if all hear of a majority in the third: it tolerates f &lt; n/2 crashes. A round less
 * than LastVoting, for n messages more per process in the last.
 *
 * <p>Source: O. Maric, C. Sprenger, D. Basin, "Consensus refined", DSN 2015, Paxos; C. Dragoi,
 * T. Henzinger, D. Zufferey, "PSync: a partially synchronous language for fault-tolerant distributed algorithms", POPL
 * 2016, ShortLastVoting. Phases count from 0 here, so a timestamp is the phase plus one, and 0 is that of an initial
 * value. A vote counts only while its process has committed.
 *
 * <p>A process for which a round holds nothing does not wait in it, so only the coordinator can be delayed in the first
 * round. A timeout of the second round covers the first too: two message delays.
 *
 * @param <V> the values
 */
public final class ShortLastVoting<V> extends CoordinatedProcess<V, V> {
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

    static final class Claims<V> implements Specification<ShortLastVoting<V>> {
        @Override
        public void specify(Spec<ShortLastVoting<V>> spec) {
            spec.invariant(
                    "a decision is locked: of a majority, whoever has as recent a timestamp holds the same value",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()));
            spec.invariant(
                    "after a decision only its value is voted for",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> !q.commit || q.vote.equals(p.decision()))));
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(ShortLastVoting.Collect.class, ShortLastVoting.Decide.class);
            spec.invariant("timestamps are of phases so far", g -> g.forAll(p -> p.ts <= g.phase() + 1))
                    .after(ShortLastVoting.Propose.class);
            spec.invariant(
                            "this phase's timestamp comes with the coordinator's vote",
                            g -> g.forAll(p -> p.ts <= g.phase()
                                    || g.at(p.coord()).commit
                                            && g.at(p.coord()).vote.equals(p.x)))
                    .after(ShortLastVoting.Propose.class);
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
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
