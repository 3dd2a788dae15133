import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Single-decree Paxos with one message handler. */
public class SealedPaxosDraft extends DecidingProcess<Integer, Integer> {
    sealed interface Msg {}
    record Promise(int ts, int value) implements Msg {}
    record Accept(int value) implements Msg {}
    record Accepted(int value) implements Msg {}
    int x, vote, ts = -1;
    boolean leading;
    protected void init(Integer v) { x = v; }
    class Step extends Round<Msg> {
        public void send(Outbox<Msg> out) {
            switch (round() % 3) {
                case 0 -> out.send(rotating(round() / 3), new Promise(ts, x));
                case 1 -> { if (leading) out.broadcast(new Accept(vote)); }
                default -> { if (ts == round() / 3) out.broadcast(new Accepted(x)); }
            }
        }
        public void update(Mailbox<Msg> in) {
            int highest = Integer.MIN_VALUE;
            for (Msg m : in) {
                if (m instanceof Promise p && p.ts() > highest) { highest = p.ts(); vote = p.value(); }
                else if (m instanceof Accept a) { x = a.value(); ts = round() / 3; }
                else if (m instanceof Accepted a && in.isMajority()) decide(a.value());
            }
            leading = in.where(m -> m instanceof Promise).isMajority();
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Step());
    }

    static final class Claims implements Specification<SealedPaxosDraft> {
        public void specify(Spec<SealedPaxosDraft> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
