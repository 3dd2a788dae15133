import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Chandra-Toueg rotating coordinator, a LastVoting with nacks. */
public class ChandraTouegDraft extends DecidingProcess<Integer, Integer> {
  enum Reply { ACK, NACK }
  record Estimate(int value, int stamp) {}
  int estimate, stamp = -1;
  OptionalInt proposal = OptionalInt.empty();
  protected void init(Integer v) { estimate = v; }
  protected List<Round<?>> rounds() { return List.of(new Gather(), new Propose(), new Answer(), new Relay()); }
  abstract class ToLeader<M> extends Round<M> {
    abstract M message();
    public void send(Outbox<M> out) { out.send(rotating(phase()), message()); }
  }
  class Gather extends ToLeader<Estimate> {
    Estimate message() { return new Estimate(estimate, stamp); }
    public void update(Mailbox<Estimate> in) {
      proposal = OptionalInt.empty();
      if (!in.isMajority()) return;
      int latest = in.stream().mapToInt(Estimate::stamp).max().orElse(-1);
      proposal = in.stream().filter(e -> e.stamp == latest).mapToInt(Estimate::value).min();
    }
  }
  class Propose extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (proposal.isPresent()) out.broadcast(proposal.getAsInt()); }
    public void update(Mailbox<Integer> in) { if (!in.isEmpty()) { estimate = in.any(); stamp = phase(); } }
  }
  class Answer extends ToLeader<Reply> {
    Reply message() { return stamp == phase() ? Reply.ACK : Reply.NACK; }
    public void update(Mailbox<Reply> in) { if (in.isMajority() && in.stream().noneMatch(Reply.NACK::equals)) decide(proposal.getAsInt()); }
  }
  class Relay extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (decided()) out.broadcast(decision()); }
    public void update(Mailbox<Integer> in) { if (!decided() && !in.isEmpty()) decide(in.any()); }
  }
  static class Claims implements Specification<ChandraTouegDraft> {
    public void specify(Spec<ChandraTouegDraft> spec) {
      Consensus.claim(spec, p -> p.estimate);
    }
  }
}
