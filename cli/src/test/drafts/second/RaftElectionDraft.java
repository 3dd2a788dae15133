import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class RaftElectionDraft extends DecidingProcess<Integer, Integer> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    Role role = Role.FOLLOWER;
    long term;
    Pid votedFor;
    @Override protected void init(Integer ignored) { if (coin()) role = Role.CANDIDATE; }
    @Override protected List<Round<?>> rounds() { return List.of(new Request(), new Grant()); }
    class Request extends Round<Long> {
        @Override public void send(Outbox<Long> out) { if (role == Role.CANDIDATE) out.broadcast(term + 1); }
        @Override public void update(Mailbox<Long> in) {
            term++;
            if (role == Role.LEADER) role = Role.FOLLOWER;
            votedFor = role == Role.CANDIDATE ? id() : null;
            Iterator<Pid> it = in.senders().iterator();
            while (votedFor == null && it.hasNext()) {
                Pid q = it.next();
                if (in.from(q) >= term) votedFor = q;
            }
        }
    }
    class Grant extends Round<Long> {
        @Override public void send(Outbox<Long> out) { if (votedFor != null) out.send(votedFor, term); }
        @Override public void update(Mailbox<Long> in) {
            if (role == Role.CANDIDATE && in.countOf(term) > n() / 2) role = Role.LEADER;
            else role = coin() ? Role.CANDIDATE : Role.FOLLOWER;
        }
    }
    static final class Claims implements Specification<RaftElectionDraft> {
        @Override public void specify(Spec<RaftElectionDraft> spec) {
            spec.property("election safety", g -> g.forAll(p -> g.count(q -> q.role == Role.LEADER && q.term == p.term) <= 1));
        }
    }
}
