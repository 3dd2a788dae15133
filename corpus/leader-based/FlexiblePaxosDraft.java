import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Flexible Paxos (Howard, Malkhi and Spiegelman). */
public class FlexiblePaxosDraft extends DecidingProcess<Integer, Integer> {
  record Report(int ballot, int value) {}
  @Parameter("read quorum") final int q1;
  @Parameter("write quorum") final int q2;
  int value, ballot;
  Integer pick;
  public FlexiblePaxosDraft(int q1, int q2) {
    if (q1 < 1 || q2 < 1) throw new IllegalArgumentException("empty quorum");
    this.q1 = q1;
    this.q2 = q2;
  }
  protected void init(Integer v) { value = v; ballot = -1; }
  Pid leader() { return Pid.of(phase() % n()); }
  protected List<Round<?>> rounds() {
    return List.of(new Round<Report>() {
      public void send(Outbox<Report> out) { out.send(leader(), new Report(ballot, value)); }
      public void update(Mailbox<Report> in) { if (in.size() >= q1) pick = in.maxBy(Report::ballot).value(); }
    }, new Round<Integer>() {
      public void send(Outbox<Integer> out) { if (pick != null) out.broadcast(pick); }
      public void update(Mailbox<Integer> in) {
        for (int v : in) { value = v; ballot = phase(); }
        pick = null;
      }
    }, new Round<Integer>() {
      public void send(Outbox<Integer> out) { if (ballot == phase()) out.broadcast(value); }
      public void update(Mailbox<Integer> in) { if (in.size() >= q2) decide(in.iterator().next()); }
    });
  }
  static class Claims implements Specification<FlexiblePaxosDraft> {
    public void specify(Spec<FlexiblePaxosDraft> spec) {
      spec.constrain("quorums meet", p -> p.q1 > 0 && p.q2 > 0 && p.q1 + p.q2 > p.n());
      Consensus.claim(spec, p -> p.value);
    }
  }
}
