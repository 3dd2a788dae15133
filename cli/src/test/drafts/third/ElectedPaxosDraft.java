import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** LastVoting with the lowest process heard as leader. */
public class ElectedPaxosDraft extends DecidingProcess<Integer, Integer> {
    record State(int x, int ts) {}
    int x, ts = -1;
    Integer vote;
    Pid leader;
    protected void init(Integer v) { x = v; leader = id(); }
    class Elect extends Round<String> {
        public void send(Outbox<String> out) { out.broadcast("alive"); }
        public void update(Mailbox<String> in) { leader = in.senders().stream().min(Comparator.comparing(Pid::index)).orElse(id()); }
    }
    class Prepare extends Round<State> {
        public void send(Outbox<State> out) { out.send(leader, new State(x, ts)); }
        public void update(Mailbox<State> in) {
            if (!in.isMajority()) return;
            int newest = in.stream().mapToInt(State::ts).max().getAsInt();
            vote = in.any(s -> s.ts() == newest).x();
        }
    }
    class Accept extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (vote != null) out.broadcast(vote); }
        public void update(Mailbox<Integer> in) {
            if (in.has(leader)) { x = in.from(leader); ts = phase(); }
            vote = null;
        }
    }
    class Learn extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (ts == phase()) out.broadcast(x); }
        public void update(Mailbox<Integer> in) { if (!decided() && in.isMajority()) decide(in.iterator().next()); }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Elect(), new Prepare(), new Accept(), new Learn());
    }

    static final class Claims implements Specification<ElectedPaxosDraft> {
        public void specify(Spec<ElectedPaxosDraft> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.invariant("one proposer", g -> g.count(p -> p.vote != null) < 2);
        }
    }
}
