import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Paxos with a double-weight first acceptor. */
public class WeightedPaxosDraft extends DecidingProcess<Integer, Integer> {
    record Promise(int ballot, int value) {}
    int value, ballot = -1;
    OptionalInt pick = OptionalInt.empty();
    protected void init(Integer v) { value = v; }
    boolean quorum(Mailbox<?> in) {
        int weight = 0;
        for (Pid p : in.senders()) weight += p.index() == 0 ? 2 : 1;
        return 2 * weight > n() + 1;
    }
    class Prepare extends Round<Promise> {
        public void send(Outbox<Promise> out) { out.send(rotating(phase()), new Promise(ballot, value)); }
        public void update(Mailbox<Promise> in) {
            pick = OptionalInt.empty();
            if (quorum(in)) pick = OptionalInt.of(in.stream().reduce((a, b) -> a.ballot >= b.ballot ? a : b).get().value);
        }
    }
    class Accept extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (pick.isPresent()) out.broadcast(pick.getAsInt()); }
        public void update(Mailbox<Integer> in) {
            assert in.size() <= 1 : "two leaders in " + phase();
            if (in.size() == 1) { value = in.any(); ballot = phase(); }
        }
    }
    class Learn extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (ballot == phase()) out.broadcast(value); }
        public void update(Mailbox<Integer> in) { if (quorum(in)) decide(in.any()); }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Accept(), new Learn());
    }

    static final class Claims implements Specification<WeightedPaxosDraft> {
        public void specify(Spec<WeightedPaxosDraft> spec) {
            Consensus.claim(spec, p -> p.value);
        }
    }
}
