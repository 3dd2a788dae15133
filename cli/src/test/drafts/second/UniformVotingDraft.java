import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class UniformVotingDraft extends DecidingProcess<Integer, Integer> {
    record Msg(int x, Optional<Integer> vote) {}
    int x;
    Integer vote;
    @Override protected void init(Integer v) { x = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Exchange(), new Vote()); }
    class Exchange extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Integer> in) {
            TreeSet<Integer> seen = new TreeSet<>();
            in.forEach(seen::add);
            x = seen.first();
            if (seen.size() == 1) vote = x;
        }
    }
    class Vote extends Round<Msg> {
        @Override public void send(Outbox<Msg> out) { out.broadcast(new Msg(x, Optional.ofNullable(vote))); }
        @Override public void update(Mailbox<Msg> in) {
            List<Msg> msgs = StreamSupport.stream(in.spliterator(), false).toList();
            x = msgs.stream().map(Msg::vote).flatMap(Optional::stream).findFirst().orElseGet(() -> msgs.stream().mapToInt(Msg::x).min().getAsInt());
            if (msgs.stream().allMatch(m -> m.vote().equals(Optional.of(x)))) decide(x);
            vote = null;
        }
    }
    static final class Claims implements Specification<UniformVotingDraft> {
        @Override public void specify(Spec<UniformVotingDraft> spec) {
            spec.assume(PerRound.noSplit());
            Consensus.claim(spec, p -> p.x);
        }
    }
}
