import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class FlexVoting<V> extends DecidingProcess<V, V> {
    record Stamped<V>(V value, int ts) {}
    Stamped<V> state;
    V vote;
    int writeQuorum, readQuorum;
    protected void init(V v) {
        state = new Stamped<>(v, -1);
        writeQuorum = Math.max(1, n() / 3);
        readQuorum = n() - writeQuorum + 1;
    }
    protected List<Round<?>> rounds() { return List.of(new Read(), new Write(), new Learn()); }
    class Read extends Round<Stamped<V>> {
        public void send(Outbox<Stamped<V>> out) { out.send(rotating(phase()), state); }
        public void update(Mailbox<Stamped<V>> in) { vote = in.size() >= readQuorum ? in.maxBy(Stamped::ts).value() : null; }
    }
    class Write extends Round<V> {
        public void send(Outbox<V> out) { if (vote != null) out.broadcast(vote); }
        public void update(Mailbox<V> in) { if (!in.isEmpty()) state = new Stamped<>(in.any(), phase()); }
    }
    class Learn extends Round<Stamped<V>> {
        public void send(Outbox<Stamped<V>> out) { out.broadcast(state); }
        public void update(Mailbox<Stamped<V>> in) {
            var fresh = StreamSupport.stream(in.spliterator(), false).filter(m -> m.ts() == phase()).toList();
            if (fresh.size() >= writeQuorum) decide(fresh.get(0).value());
        }
    }
    static class Claims implements Specification<FlexVoting<Integer>> {
        public void specify(Spec<FlexVoting<Integer>> s) { Consensus.claim(s, p -> p.state.value()); }
    }
}
