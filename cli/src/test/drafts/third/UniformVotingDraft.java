import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** UniformVoting (Charron-Bost and Schiper). */
public class UniformVotingDraft extends DecidingProcess<Integer, Integer> {
    record Ballot(Integer x, Integer vote) {}
    Integer x, vote;
    protected void init(Integer v) { x = v; }
    class Estimate extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.broadcast(x); }
        public void update(Mailbox<Integer> in) {
            x = in.min();
            vote = in.stream().distinct().count() == 1 ? x : null;
        }
    }
    class Vote extends Round<Ballot> {
        public void send(Outbox<Ballot> out) { out.broadcast(new Ballot(x, vote)); }
        public void update(Mailbox<Ballot> in) {
            x = in.stream().map(Ballot::vote).filter(Objects::nonNull).findAny().orElse(in.min(Ballot::x));
            if (in.forAll(b -> x.equals(b.vote()))) decide(x);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Estimate(), new Vote());
    }

    static final class Claims implements Specification<UniformVotingDraft> {
        public void specify(Spec<UniformVotingDraft> spec) {
            spec.assume(PerRound.noSplit());
            Consensus.claim(spec, p -> p.x);
            spec.invariant("locked", g -> g.forAll(p -> !p.decided() || g.forAll(q -> p.decided(q.x))));
        }
    }
}
