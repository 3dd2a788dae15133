import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** LastVoting with explicit coordinator states. */
public class RoleLastVotingDraft extends DecidingProcess<String, String> {
    enum Role { IDLE, PROPOSING, READY }
    record Estimate(String value, int ts) {}
    Role role = Role.IDLE;
    String x, vote;
    int ts = -1;
    protected void init(String v) { x = Objects.requireNonNull(v); }
    Pid coord() { return rotating(phase()); }
    class Collect extends Round<Estimate> {
        public void send(Outbox<Estimate> out) { out.send(coord(), new Estimate(x, ts)); }
        public void update(Mailbox<Estimate> in) {
            if (id().equals(coord()) && in.size() > n() / 2) { vote = in.maxBy(Estimate::ts).value(); role = Role.PROPOSING; }
        }
    }
    class Propose extends Round<String> {
        public void send(Outbox<String> out) { if (role == Role.PROPOSING) out.broadcast(vote); }
        public void update(Mailbox<String> in) { if (in.has(coord())) { x = in.from(coord()); ts = phase(); } }
    }
    class Ack extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.send(coord(), ts == phase()); }
        public void update(Mailbox<Boolean> in) {
            role = switch (role) {
                case PROPOSING -> in.count(Boolean::booleanValue) > n() / 2 ? Role.READY : Role.IDLE;
                default -> Role.IDLE;
            };
        }
    }
    class Finish extends Round<String> {
        public void send(Outbox<String> out) { if (role == Role.READY) out.broadcast(vote); }
        public void update(Mailbox<String> in) { in.forEach(v -> decide(v)); role = Role.IDLE; }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Ack(), new Finish());
    }

    static final class Claims implements Specification<RoleLastVotingDraft> {
        public void specify(Spec<RoleLastVotingDraft> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.invariant("one leader", g -> g.count(p -> p.role != Role.IDLE) <= 1);
        }
    }
}
