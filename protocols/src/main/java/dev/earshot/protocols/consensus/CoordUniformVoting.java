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
 * Consensus in three rounds per phase: as {@link UniformVoting}, but a coordinator first proposes the value to vote
 * for.
 *
 * <p>Safe as long as any two processes hear of a common one in every round; a process that waits for a majority sees to
 * that. Live in a phase whose coordinator is heard by all in the first round: no round has to be uniform. It tolerates
 * f &lt; n/2 crashes.
 *
 * <p>Source: B. Charron-Bost, A. Schiper, "The Heard-Of model: computing in distributed systems with benign faults",
 * Distributed Computing 22(1), 2009, algorithm 3 (CoordUniformVoting). The paper's vote of "?" is an empty one. In the
 * paper processes may follow different coordinators; here all follow the same.
 *
 * <p>A process that has heard a majority does not wait for more: another message can prevent a vote or a decision, and
 * never brings one about.
 *
 * @param <V> the values
 */
public final class CoordUniformVoting<V> extends CoordinatedProcess<V, V> {
    /** A vote, if there is one. */
    record Ballot<V>(Optional<V> vote) {}

    V x;
    Optional<V> vote = Optional.empty();

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propose(), new Vote(), new Decide());
    }

    /** The coordinator proposes what it holds; who hears it adopts that. */
    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id() == coord()) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
            }
        }
    }

    /** Votes for a value if all heard hold it. */
    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            V heard = in.any();
            if (in.forAll(v -> v.equals(heard))) {
                vote = Optional.of(heard);
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    /** Adopts a vote if one is heard, and decides if nothing else is heard. */
    final class Decide extends Round<Ballot<V>> {
        @Override
        public void send(Outbox<Ballot<V>> out) {
            out.broadcast(new Ballot<>(vote));
        }

        @Override
        public void update(Mailbox<Ballot<V>> in) {
            vote = Optional.empty();
            if (!in.exists(b -> b.vote().isPresent())) {
                return;
            }
            x = in.any(b -> b.vote().isPresent()).vote().get();
            if (in.forAll(b -> b.vote().equals(Optional.of(x)))) {
                decide(x);
            }
        }

        @Override
        public boolean enough(Mailbox<Ballot<V>> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<CoordUniformVoting<V>> {
        @Override
        public void specify(Spec<CoordUniformVoting<V>> spec) {
            spec.assume(PerRound.noSplit());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
            spec.invariant(
                    "after a decision all hold it",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.x.equals(p.decision()))));
            spec.invariant(
                    "after a decision only its value is voted for",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(q -> q.vote.isEmpty() || q.vote.get().equals(p.decision()))));
            spec.invariant(
                    "votes agree",
                    g -> g.forAll(p -> g.forAll(q -> p.vote.isEmpty() || q.vote.isEmpty() || p.vote.equals(q.vote))));
            spec.invariant(
                            "there are no votes before all have told what they hold",
                            g -> g.none(p -> p.vote.isPresent()))
                    .after(CoordUniformVoting.Decide.class, CoordUniformVoting.Propose.class);
            spec.invariant(
                    "votes are inputs",
                    (init, now) -> now.forAll(p -> p.vote.isEmpty() || init.exists(q -> q.x.equals(p.vote.get()))));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .then("all vote", g -> g.forAll(p -> p.vote.isPresent()))
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
