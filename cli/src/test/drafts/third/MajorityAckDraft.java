import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Majority-ack uniform reliable broadcast. */
public class MajorityAckDraft extends DecidingProcess<String, String> {
    String pending;
    Set<Pid> acks = new HashSet<>();
    protected void init(String v) { if (id().index() == 0) pending = v; }
    class Relay extends Round<String> {
        public void send(Outbox<String> out) { if (pending != null) out.broadcast(pending); }
        public void update(Mailbox<String> in) {
            for (Pid sender : in.senders()) {
                acks.add(sender);
                if (pending == null) pending = in.from(sender);
            }
            if (acks.size() > n() / 2) decide(pending);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Relay());
    }

    static final class Claims implements Specification<MajorityAckDraft> {
        public void specify(Spec<MajorityAckDraft> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.invariant("acks are true", g -> g.forAll(p -> p.acks.stream().allMatch(q -> g.at(q).pending != null)));
        }
    }
}
