import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class LastVotingAnonymous extends CoordinatedProcess<Integer, Integer> {
    record Pair<A, B>(A first, B second) {}
    Integer x, vote;
    int ts = -1;
    @Override protected void init(Integer input) { x = input; }
    @Override protected List<Round<?>> rounds() {
        var collect = new ToCoordinator<Pair<Integer, Integer>>() {
            @Override public void send(Outbox<Pair<Integer, Integer>> out) { out.send(coord(), new Pair<>(x, ts)); }
            @Override public void update(Mailbox<Pair<Integer, Integer>> in) { vote = in.isMajority() ? in.maxBy(Pair::second).first() : null; }
        };
        var propose = new FromCoordinator<Integer>() {
            @Override public void send(Outbox<Integer> out) { if (vote != null) out.broadcast(vote); }
            @Override public void update(Mailbox<Integer> in) {
                if (!in.has(coord())) return;
                x = in.from(coord());
                ts = phase();
            }
        };
        var learn = new Round<Integer>() {
            @Override public void send(Outbox<Integer> out) { if (ts == phase()) out.broadcast(x); }
            @Override public void update(Mailbox<Integer> in) { if (in.isMajority()) decide(in.any()); }
        };
        return Arrays.asList(collect, propose, learn);
    }
    static final class Claims implements Specification<LastVotingAnonymous> {
        @Override public void specify(Spec<LastVotingAnonymous> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
