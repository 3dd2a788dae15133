package edits;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Copied from UniformVoting. The vote is a flag beside the value, set when the least and the greatest value heard are
 * equal; the greatest is adopted.
 */
public final class MinMaxUniformVoting<V extends Comparable<V>> extends DecidingProcess<V, V> {
    /** A value and a vote, if there is one. */
    record Ballot<V>(V x, boolean voted) {}

    V x;
    boolean voted;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Decide());
    }

    /** Adopts the greatest value heard, and votes for it if there is no other. */
    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            x = in.max();
            voted = in.min().equals(x);
        }
    }

    /** Adopts a vote if one is heard, and decides if nothing else is heard. */
    final class Decide extends Round<Ballot<V>> {
        @Override
        public void send(Outbox<Ballot<V>> out) {
            out.broadcast(new Ballot<>(x, voted));
        }

        @Override
        public void update(Mailbox<Ballot<V>> in) {
            voted = false;
            Mailbox<Ballot<V>> votes = in.where(Ballot::voted);
            x = votes.isEmpty() ? in.max(Ballot::x) : votes.any().x();
            if (votes.size() == in.size()) {
                decide(x);
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<MinMaxUniformVoting<V>> {
        @Override
        public void specify(Spec<MinMaxUniformVoting<V>> spec) {
            spec.assume(PerRound.noSplit());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());

            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide after a uniform round")
                    .when(PerRound.uniform())
                    .then()
                    .then()
                    .then()
                    .then("all have decided", Consensus.allDecided());

            spec.invariant(
                            "after a decision all hold it",
                            g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.x.equals(p.decision()))))
                    .after(MinMaxUniformVoting.Decide.class);
            spec.invariant("a phase starts without votes", g -> g.none(p -> p.voted))
                    .after(MinMaxUniformVoting.Decide.class);
        }
    }
}
