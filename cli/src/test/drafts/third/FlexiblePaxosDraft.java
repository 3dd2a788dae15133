import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Flexible Paxos (Howard, Malkhi and Spiegelman). */
public class FlexiblePaxosDraft extends DecidingProcess<Long, Long> {
    record Vote(long value, long ballot) {}
    private Vote last;
    private Long chosen;
    protected void init(Long v) { last = new Vote(v, -1L); }
    int writeQuorum() { return Math.max(1, n() / 3); }
    class Read extends Round<Vote> {
        public void send(Outbox<Vote> out) { out.send(Pid.of(phase() % n()), last); }
        public void update(Mailbox<Vote> in) {
            chosen = null;
            if (in.size() + writeQuorum() <= n()) return;
            Vote best = null;
            for (Vote v : in) {
                if (best == null || v.ballot > best.ballot) best = v;
            }
            chosen = best.value;
        }
    }
    class Write extends Round<Long> {
        public void send(Outbox<Long> out) { if (chosen != null) out.broadcast(chosen); }
        public void update(Mailbox<Long> in) { for (long v : in) last = new Vote(v, phase()); }
    }
    class Learn extends Round<Vote> {
        public void send(Outbox<Vote> out) { out.broadcast(last); }
        public void update(Mailbox<Vote> in) {
            List<Vote> fresh = in.stream().filter(v -> v.ballot == phase()).toList();
            if (fresh.size() >= writeQuorum()) decide(fresh.get(0).value);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Read(), new Write(), new Learn());
    }

    static final class Claims implements Specification<FlexiblePaxosDraft> {
        public void specify(Spec<FlexiblePaxosDraft> spec) {
            Consensus.claim(spec, p -> p.last.value());
        }
    }
}
