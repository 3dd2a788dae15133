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
 * The consensus algorithm of Chandra and Toueg in the Heard-Of model, three rounds per phase: as {@link
 * ShortLastVoting}, but the coordinator waits until it has heard of a majority, and so always proposes.
 *
 * <p>Safe as long as the coordinator hears of a majority in the first round of a phase, for which all wait. Live in a
 * phase whose coordinator is heard by all in the second round, if all hear of a majority in the third. It tolerates f
 * &lt; n/2 crashes.
 *
 * <p>Source: T. Chandra, S. Toueg, "Unreliable failure detectors for reliable distributed systems", JACM 43(2), 1996,
 * the algorithm for eventually strong failure detectors; in rounds: O. Maric, C. Sprenger, D. Basin, "Consensus
 * refined", DSN 2015, Chandra-Toueg. Acknowledgements go to all, which takes the place of the reliable
 * broadcast of a decision. Phases count from 0 here, so a timestamp is the phase plus one, and 0 is that of an initial
 * value.
 *
 * <p>Only the coordinator has to wait for a majority. The others wait with it, so that the time that they give it for
 * its proposal does not run while it collects.
 *
 * @param <V> the values
 */
public final class ChandraToueg<V> extends CoordinatedProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

    V x;
    int ts;
    Optional<V> vote = Optional.empty();

    /** Whether the coordinator is collecting values: whether the round is the first of a phase. */
    boolean collecting() {
        return round() == 3 * phase();
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Decide());
    }

    /** All tell the coordinator what they hold; it picks a most recent value. */
    final class Collect extends ToCoordinator<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.send(coord(), new Stamped<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id() == coord()) {
                vote = Optional.of(in.maxBy(Stamped::ts).x());
            }
        }
    }

    /** The coordinator proposes its vote; who hears it adopts it, with the timestamp of this phase. */
    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (vote.isPresent()) {
                out.broadcast(vote.get());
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
            vote = Optional.empty();
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<ChandraToueg<V>> {
        @Override
        public void specify(Spec<ChandraToueg<V>> spec) {
            spec.assume(PerRound.coordinatorHearsMajority(p -> p.coord())).in(ChandraToueg.Collect.class);
            spec.enforce(
                    "a majority is heard of in the first round", (p, heard) -> !p.collecting() || 2 * heard > p.n());
            spec.invariant(
                    "a decision is locked: of a majority, whoever has as recent a timestamp holds the same value",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()));
            spec.invariant(
                    "after a decision only its value is voted for",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(q -> q.vote.isEmpty() || q.vote.get().equals(p.decision()))));
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(ChandraToueg.Collect.class, ChandraToueg.Decide.class);
            spec.invariant("timestamps are of phases so far", g -> g.forAll(p -> p.ts <= g.phase() + 1))
                    .after(ChandraToueg.Propose.class);
            spec.invariant(
                            "this phase's timestamp comes with the coordinator's vote",
                            g -> g.forAll(p ->
                                    p.ts <= g.phase() || g.at(p.coord()).vote.equals(Optional.of(p.x))))
                    .after(ChandraToueg.Propose.class);
            spec.invariant(
                    "votes are inputs",
                    (init, now) -> now.forAll(p -> p.vote.isEmpty() || init.exists(q -> q.x.equals(p.vote.get()))));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .then(
                            "the coordinator votes",
                            g -> g.forAll(p -> g.at(p.coord()).vote.isPresent()))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have this phase's timestamp", g -> g.forAll(p -> p.ts == g.phase() + 1))
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
