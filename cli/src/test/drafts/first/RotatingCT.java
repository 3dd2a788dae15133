import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class RotatingCT extends DecidingProcess<Integer, Integer> {
    enum Reply { ACK, NACK }
    record Est(Integer value, int stamp) {}
    Integer estimate, proposal;
    int stamp;
    Reply reply = Reply.NACK;
    boolean success;
    protected void init(Integer v) { estimate = Objects.requireNonNull(v); }
    int quorum() { return (int) Math.ceil((n() + 1) / 2.0); }
    Pid coord() { return rotating(phase()); }
    protected List<Round<?>> rounds() { return Arrays.asList(new P1(), new P2(), new P3(), new P4()); }
    class P1 extends Round<Est> {
        public void send(Outbox<Est> out) { out.send(coord(), new Est(estimate, stamp)); }
        public void update(Mailbox<Est> in) {
            List<Est> all = new ArrayList<>();
            in.forEach(all::add);
            all.sort(Comparator.comparing(Est::stamp).reversed());
            proposal = all.size() >= quorum() ? all.get(0).value() : null;
        }
    }
    class P2 extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (proposal != null) out.broadcast(proposal); }
        public void update(Mailbox<Integer> in) {
            reply = in.has(coord()) ? Reply.ACK : Reply.NACK;
            if (reply == Reply.ACK) { estimate = in.from(coord()); stamp = phase() + 1; }
        }
    }
    class P3 extends Round<Reply> {
        public void send(Outbox<Reply> out) { out.send(coord(), reply); }
        public void update(Mailbox<Reply> in) {
            int acks = 0, nacks = 0;
            for (Reply r : in) switch (r) { case ACK -> acks++; case NACK -> nacks++; }
            success = acks >= quorum() && nacks == 0;
        }
    }
    class P4 extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (decided()) out.broadcast(decision()); else if (success) out.broadcast(proposal); }
        public void update(Mailbox<Integer> in) { if (!decided() && !in.isEmpty()) decide(in.iterator().next()); }
    }
    static class Claims implements Specification<RotatingCT> {
        public void specify(Spec<RotatingCT> s) { Consensus.claim(s, p -> p.estimate); }
    }
}
