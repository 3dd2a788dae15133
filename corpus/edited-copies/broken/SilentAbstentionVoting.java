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
import java.util.Optional;

/**
 * Copied from CoordUniformVoting. A process without a vote sends nothing in the last round, to save messages.
 */
public final class SilentAbstentionVoting<V> extends CoordinatedProcess<V, V> {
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
            if (vote.isPresent()) {
                out.broadcast(new Ballot<>(vote));
            }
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

    static final class Claims<V> implements Specification<SilentAbstentionVoting<V>> {
        @Override
        public void specify(Spec<SilentAbstentionVoting<V>> spec) {
            spec.assume(PerRound.noSplit());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());

            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .then()
                    .then("all have decided", Consensus.allDecided());

            spec.invariant(
                            "after a decision all hold it",
                            g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.x.equals(p.decision()))))
                    .after(SilentAbstentionVoting.Decide.class);
            spec.invariant("a phase starts without votes", g -> g.none(p -> p.vote.isPresent()))
                    .after(SilentAbstentionVoting.Decide.class);
        }
    }
}
