import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** UniformVoting (Charron-Bost and Schiper). */
public final class JuniperUniformVoting extends DecidingProcess<Integer, Integer> {
    record Ballot(int x, Optional<Integer> vote) {}
    int x;
    Optional<Integer> vote = Optional.empty();

    @Override protected void init(Integer input) { x = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Values(), new Votes()); }

    final class Values extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.isEmpty()) return;
            x = in.min();
            if (in.countOf(x) == in.size()) vote = Optional.of(x);
        }
    }

    final class Votes extends Round<Ballot> {
        @Override public void send(Outbox<Ballot> out) {
            out.broadcast(new Ballot(x, vote));
        }
        @Override public void update(Mailbox<Ballot> in) {
            var cast = in.where(b -> b.vote().isPresent());
            if (!cast.isEmpty()) {
                x = cast.any().vote().get();
                if (cast.size() == in.size()) decide(x);
            } else if (!in.isEmpty()) {
                x = in.min(Ballot::x);
            }
            vote = Optional.empty();
        }
    }

    static final class Claims implements Specification<JuniperUniformVoting> {
        @Override public void specify(Spec<JuniperUniformVoting> spec) {
            spec.assume(PerRound.noSplit());
            Consensus.claim(spec, p -> p.x);
        }
    }
}
