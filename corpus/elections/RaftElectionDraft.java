import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Leader election of Raft, one term per phase. */
public class RaftElectionDraft extends DecidingProcess<Integer, Integer> {
  enum Role { FOLLOWER, CANDIDATE, LEADER }
  Role role = Role.FOLLOWER;
  Pid votedFor;
  int logLength;
  protected void init(Integer v) { logLength = Math.abs(v); }
  protected List<Round<?>> rounds() { return List.of(new Request(), new Grant()); }
  class Request extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (role != Role.FOLLOWER) out.broadcast(logLength); }
    public void update(Mailbox<Integer> in) {
      votedFor = role == Role.FOLLOWER ? null : id();
      Iterator<Pid> it = in.senders().iterator();
      while (votedFor == null && it.hasNext()) {
        Pid p = it.next();
        if (in.from(p) >= logLength) votedFor = p;
      }
    }
  }
  class Grant extends Round<Boolean> {
    public void send(Outbox<Boolean> out) { out.sendEach(p -> p.equals(votedFor)); }
    public void update(Mailbox<Boolean> in) {
      if (in.stream().filter(Boolean::booleanValue).count() > n() / 2) role = Role.LEADER;
      else role = votedFor == null && coin() ? Role.CANDIDATE : Role.FOLLOWER;
    }
  }
  static class Claims implements Specification<RaftElectionDraft> {
    public void specify(Spec<RaftElectionDraft> spec) {
      spec.invariant("one leader", g -> g.count(p -> p.role == Role.LEADER) <= 1);
      spec.reachable("elected", g -> g.exists(p -> p.role == Role.LEADER));
    }
  }
}
