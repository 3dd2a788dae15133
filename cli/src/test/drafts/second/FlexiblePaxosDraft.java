import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class FlexiblePaxosDraft extends DecidingProcess<Integer, Integer> {
    record Vote(int ballot, Integer value) {}
    @Parameter("phase 2 quorum") int q2 = 2;
    Vote last;
    Optional<Integer> proposal = Optional.empty();
    @Override protected void init(Integer v) { last = new Vote(-1, v); }
    @Override protected List<Round<?>> rounds() { return List.of(new Promise(), new Accept(), new Learn()); }
    class Promise extends Round<Vote> {
        @Override public void send(Outbox<Vote> out) { out.send(rotating(phase()), last); }
        @Override public void update(Mailbox<Vote> in) { proposal = in.size() + q2 > n() ? Optional.of(in.maxBy(Vote::ballot).value()) : Optional.empty(); }
    }
    class Accept extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (proposal.isPresent()) out.broadcast(proposal.get()); }
        @Override public void update(Mailbox<Integer> in) { if (!in.isEmpty()) last = new Vote(phase(), in.any()); }
    }
    class Learn extends Round<Vote> {
        @Override public void send(Outbox<Vote> out) { out.broadcast(last); }
        @Override public void update(Mailbox<Vote> in) {
            var current = in.where(v -> v.ballot() == phase());
            if (current.size() >= q2) decide(current.any().value());
        }
    }
    static final class Claims implements Specification<FlexiblePaxosDraft> {
        @Override public void specify(Spec<FlexiblePaxosDraft> spec) {
            spec.constrain("quorum size", p -> p.q2 >= 1 && p.q2 <= p.n());
            Consensus.claim(spec, p -> p.last.value());
        }
    }
}
