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

/** UniformVoting (Charron-Bost and Schiper, "The Heard-Of Model", Distributed Computing 2009). */
public final class UniformVotingDraft<V extends Comparable<V>> extends DecidingProcess<V, V> {
    record Ballot<V>(V x, Optional<V> vote) {}

    V x;
    Optional<V> vote = Optional.empty();

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange(), new Vote());
    }

    final class Exchange extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isEmpty()) {
                return;
            }
            x = in.min();
            if (in.countOf(x) == in.size()) {
                vote = Optional.of(x);
            }
        }
    }

    final class Vote extends Round<Ballot<V>> {
        @Override
        public void send(Outbox<Ballot<V>> out) {
            out.broadcast(new Ballot<>(x, vote));
        }

        @Override
        public void update(Mailbox<Ballot<V>> in) {
            if (in.exists(b -> b.vote().isPresent())) {
                x = in.any(b -> b.vote().isPresent()).vote().get();
                if (in.forAll(b -> b.vote().equals(Optional.of(x)))) {
                    decide(x);
                }
            } else if (!in.isEmpty()) {
                x = in.min(b -> b.x());
            }
            vote = Optional.empty();
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<UniformVotingDraft<V>> {
        @Override
        public void specify(Spec<UniformVotingDraft<V>> spec) {
            spec.assume(PerRound.noSplit());
            Consensus.claim(spec, p -> p.x);
        }
    }
}
