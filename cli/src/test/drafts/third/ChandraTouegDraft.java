import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Chandra-Toueg form of LastVoting with negative acknowledgements. */
public class ChandraTouegDraft extends DecidingProcess<Integer, Integer> {
    record Stamped(int ts, Integer value) implements Comparable<Stamped> {
        public int compareTo(Stamped o) { return ts != o.ts ? Integer.compare(ts, o.ts) : value.compareTo(o.value); }
    }
    enum Reply { ACK, NACK }
    Stamped estimate, proposal;
    protected void init(Integer v) { estimate = new Stamped(-1, v); }
    class Gather extends Round<Stamped> {
        public void send(Outbox<Stamped> out) { out.send(rotating(phase()), estimate); }
        public void update(Mailbox<Stamped> in) { proposal = in.isMajority() ? new Stamped(phase(), in.max().value()) : null; }
    }
    class Impose extends Round<Stamped> {
        public void send(Outbox<Stamped> out) { if (proposal != null) out.broadcast(proposal); }
        public void update(Mailbox<Stamped> in) { if (!in.isEmpty()) estimate = in.any(); }
    }
    class Answer extends Round<Reply> {
        public void send(Outbox<Reply> out) { out.broadcast(estimate.ts() == phase() ? Reply.ACK : Reply.NACK); }
        public void update(Mailbox<Reply> in) {
            if (estimate.ts() == phase() && in.isMajority() && in.stream().noneMatch(Reply.NACK::equals)) decide(estimate.value());
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Gather(), new Impose(), new Answer());
    }

    static final class Claims implements Specification<ChandraTouegDraft> {
        public void specify(Spec<ChandraTouegDraft> spec) {
            Consensus.claim(spec, p -> p.estimate.value());
            spec.reachable("a decision", Consensus.someDecided());
        }
    }
}
