import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Single-slot Viewstamped Replication, a Paxos variant. */
public class ViewstampedDraft extends DecidingProcess<Integer, Integer> {
  sealed interface Msg {}
  record ViewChange(int normal, int op) implements Msg {}
  record StartView(int op) implements Msg {}
  record Ok(int op) implements Msg {}
  enum Stage { CHANGE, START, COMMIT }
  int view = 1, normal, op, chosen;
  boolean primary;
  protected void init(Integer v) { op = v; }
  protected List<Round<?>> rounds() { return List.of(new Step(Stage.CHANGE), new Step(Stage.START), new Step(Stage.COMMIT)); }
  class Step extends Round<Msg> {
    final Stage stage;
    Step(Stage stage) { this.stage = stage; }
    public void send(Outbox<Msg> out) {
      switch (stage) {
        case CHANGE -> out.send(rotating(view), new ViewChange(normal, op));
        case START -> { if (primary) out.broadcast(new StartView(chosen)); }
        case COMMIT -> { if (normal == view) out.broadcast(new Ok(op)); }
      }
    }
    public void update(Mailbox<Msg> in) {
      int highest = -1;
      for (Msg m : in) {
        if (m instanceof ViewChange c && c.normal() > highest) { highest = c.normal(); chosen = c.op(); }
        else if (m instanceof StartView s) { op = s.op(); normal = view; }
        else if (m instanceof Ok ok && in.isMajority()) decide(ok.op());
      }
      primary = stage == Stage.CHANGE && in.isMajority();
      if (stage == Stage.COMMIT) view++;
    }
  }
  static class Claims implements Specification<ViewstampedDraft> {
    public void specify(Spec<ViewstampedDraft> spec) {
      Consensus.claim(spec, p -> p.op);
      spec.invariant("same view", g -> g.forAll(p -> g.forAll(q -> p.view == q.view)));
    }
  }
}
