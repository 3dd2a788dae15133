// A modified copy of UniformVoting from Earshot 0.10.0, Apache License 2.0.
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * UniformVoting, changed: the second round carries only the vote, and a process that hears of no vote keeps its
 * value.
 *
 * @param <V> the values
 */
public final class VotesOnlyUniform<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;
    Optional<V> vote = Optional.empty();

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Decide());
    }

    /** Adopts the smallest value heard, and votes for it if there is no other. */
    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            x = in.min();
            if (in.forAll(v -> v.equals(x))) {
                vote = Optional.of(x);
            }
        }
    }

    /** Adopts a vote if one is heard, and decides if nothing else is heard. */
    final class Decide extends Round<Optional<V>> {
        @Override
        public void send(Outbox<Optional<V>> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Optional<V>> in) {
            if (in.exists(v -> v.isPresent())) {
                x = in.any(v -> v.isPresent()).get();
                if (in.forAll(v -> v.isPresent())) {
                    decide(x);
                }
            }
            vote = Optional.empty();
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<VotesOnlyUniform<V>> {
        @Override
        public void specify(Spec<VotesOnlyUniform<V>> spec) {
            spec.assume(PerRound.noSplit());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());

            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide after a uniform round")
                    .when(PerRound.uniform())
                    .then()
                    .then()
                    .then()
                    .then("all have decided", Consensus.allDecided())
                    .tolerates("fewer than n/2");
            spec.decidesByMajority();

            // Why the algorithm is safe, said of the state between two phases. If your change makes one of these
            // invariants false, adapt it or delete it: verify tries to infer what is missing.
            spec.invariant(
                            "after a decision all hold it",
                            g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.x.equals(p.decision()))))
                    .after(VotesOnlyUniform.Decide.class);
            spec.invariant("a phase starts without votes", g -> g.none(p -> p.vote.isPresent()))
                    .after(VotesOnlyUniform.Decide.class);
        }
    }
}
