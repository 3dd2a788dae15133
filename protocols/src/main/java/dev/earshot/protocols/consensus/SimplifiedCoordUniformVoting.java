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
 * Consensus in two rounds per phase: as {@link CoordUniformVoting}, but who hears the coordinator votes for its value
 * at once.
 *
 * <p>Safe as long as any two processes hear of a common one in every round, and all follow the same coordinator in a
 * phase; a process that waits for a majority sees to the first. Live in a phase whose coordinator is heard by all in
 * the first round. It tolerates f &lt; n/2 crashes.
 *
 * <p>Source: C. Dragoi, T. Henzinger, H. Veith, J. Widder, D. Zufferey, "A logic-based framework for verifying
 * consensus algorithms", VMCAI 2014, the simplified CoordUniformVoting. A round less than the algorithm of B.
 * Charron-Bost and A. Schiper, in which the round between sees to it that votes agree whomever processes follow.
 *
 * <p>A process that has heard a majority of votes does not wait for more: another message can prevent a decision, and
 * never brings one about.
 *
 * @param <V> the values
 */
public final class SimplifiedCoordUniformVoting<V> extends CoordinatedProcess<V, V> {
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
        return List.of(new Propose(), new Decide());
    }

    /** The coordinator proposes what it holds; who hears it adopts that and votes for it. */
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
                vote = Optional.of(x);
            }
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

    static final class Claims<V> implements Specification<SimplifiedCoordUniformVoting<V>> {
        @Override
        public void specify(Spec<SimplifiedCoordUniformVoting<V>> spec) {
            spec.assume(PerRound.noSplit());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
            spec.invariant(
                    "after a decision all hold it",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.x.equals(p.decision()))));
            spec.invariant(
                    "votes agree",
                    g -> g.forAll(p -> g.forAll(q -> p.vote.isEmpty() || q.vote.isEmpty() || p.vote.equals(q.vote))));
            spec.invariant(
                    "a vote is for the value held",
                    g -> g.forAll(p -> p.vote.isEmpty() || p.vote.get().equals(p.x)));
            spec.invariant("a phase starts without votes", g -> g.none(p -> p.vote.isPresent()))
                    .after(SimplifiedCoordUniformVoting.Decide.class);
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all vote", g -> g.forAll(p -> p.vote.isPresent()))
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
