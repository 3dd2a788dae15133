import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Paxos in three rounds with broadcast acceptances. */
public class StreamPaxosDraft extends DecidingProcess<Integer, Integer> {
    record Promise(int value, int ballot) {}
    int x, ts = -1;
    Optional<Integer> proposal = Optional.empty();
    protected void init(Integer v) { x = v; }
    class Prepare extends Round<Promise> {
        public void send(Outbox<Promise> out) { out.send(rotating(phase()), new Promise(x, ts)); }
        public void update(Mailbox<Promise> in) {
            proposal = in.isMajority() ? in.stream().max(Comparator.comparingInt(Promise::ballot)).map(Promise::value) : Optional.empty();
        }
    }
    class Accept extends Round<Integer> {
        public void send(Outbox<Integer> out) { proposal.ifPresent(out::broadcast); }
        public void update(Mailbox<Integer> in) {
            var leader = rotating(phase());
            if (in.has(leader)) { x = in.from(leader); ts = phase(); }
        }
    }
    class Learn extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (ts == phase()) out.broadcast(x); }
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) decide(in.stream().findFirst().orElseThrow());
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Accept(), new Learn());
    }

    static final class Claims implements Specification<StreamPaxosDraft> {
        public void specify(Spec<StreamPaxosDraft> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.invariant("no future ballots", g -> g.forAll(p -> p.ts <= g.phase()));
        }
    }
}
