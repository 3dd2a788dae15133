import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** The Synod protocol of Paxos (Lamport), with a ledger. */
public class SynodDraft extends DecidingProcess<Long, Long> {
  record Vote(long ballot, long decree) implements Comparable<Vote> {
    public int compareTo(Vote o) { return Long.compare(ballot, o.ballot); }
  }
  static class Ledger { long prevBal = -1, prevDec; }
  final Ledger ledger = new Ledger();
  final Set<Pid> quorum = new HashSet<>();
  long decree;
  protected void init(Long v) { ledger.prevDec = v; }
  protected List<Round<?>> rounds() { return List.of(new LastVote(), new Begin(), new Voted()); }
  class LastVote extends Round<Vote> {
    public void send(Outbox<Vote> out) { out.send(rotating(phase()), new Vote(ledger.prevBal, ledger.prevDec)); }
    public void update(Mailbox<Vote> in) {
      quorum.clear();
      if (!in.isMajority()) return;
      List<Vote> votes = new ArrayList<>();
      for (Pid p : in.senders()) { quorum.add(p); votes.add(in.from(p)); }
      decree = Collections.max(votes).decree();
    }
  }
  class Begin extends Round<Long> {
    public void send(Outbox<Long> out) { for (Pid p : quorum) out.send(p, decree); }
    public void update(Mailbox<Long> in) { if (in.size() == 1) { ledger.prevDec = in.any(); ledger.prevBal = phase(); } }
  }
  class Voted extends Round<Boolean> {
    public void send(Outbox<Boolean> out) { if (ledger.prevBal == phase()) out.send(rotating(phase()), true); }
    public void update(Mailbox<Boolean> in) { if (!quorum.isEmpty() && quorum.stream().allMatch(in::has)) decide(decree); }
  }
  static class Claims implements Specification<SynodDraft> {
    public void specify(Spec<SynodDraft> spec) {
      Consensus.claim(spec, p -> p.ledger.prevDec);
    }
  }
}
