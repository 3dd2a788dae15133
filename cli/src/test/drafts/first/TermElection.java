import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class TermElection extends DecidingProcess<Integer, Pid> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    Role role;
    int term;
    Pid votedFor;
    protected void init(Integer v) { role = v % 2 == 0 ? Role.CANDIDATE : Role.FOLLOWER; }
    protected List<Round<?>> rounds() { return List.of(new Request(), new Grant()); }
    class Request extends Round<Pid> {
        public void send(Outbox<Pid> out) { if (role != Role.FOLLOWER) out.broadcast(id()); }
        public void update(Mailbox<Pid> in) {
            term++;
            if (role == Role.LEADER) role = Role.CANDIDATE;
            votedFor = null;
            for (Pid c : in) if (votedFor == null || c.index() > votedFor.index()) votedFor = c;
        }
    }
    class Grant extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (votedFor != null) out.send(votedFor, term); }
        public void update(Mailbox<Integer> in) {
            long votes = StreamSupport.stream(in.spliterator(), false).filter(t -> t == term).count();
            if (votes > n() / 2) { role = Role.LEADER; decide(id()); }
            else role = coin() ? Role.CANDIDATE : Role.FOLLOWER;
        }
    }
    static class Claims implements Specification<TermElection> {
        public void specify(Spec<TermElection> s) {
            s.property("election safety", g -> g.forAll(p -> g.count(q -> q.role == Role.LEADER && q.term == p.term) <= 1));
        }
    }
}
