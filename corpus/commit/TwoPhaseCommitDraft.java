import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Two-phase commit (Gray). */
public class TwoPhaseCommitDraft extends DecidingProcess<Boolean, Boolean> {
  static final Pid MANAGER = Pid.of(0);
  enum State { WAITING, COMMIT, ABORT }
  State state = State.WAITING;
  boolean willing;
  protected void init(Boolean v) { willing = v; }
  protected List<Round<?>> rounds() { return List.of(new Prepare(), new Finish()); }
  class Prepare extends Round<Boolean> {
    public void send(Outbox<Boolean> out) { out.send(MANAGER, willing); }
    public void update(Mailbox<Boolean> in) {
      if (!MANAGER.equals(id()) || state != State.WAITING) return;
      boolean ok = in.size() == n();
      for (boolean yes : in) ok &= yes;
      state = ok ? State.COMMIT : State.ABORT;
    }
  }
  class Finish extends Round<State> {
    public void send(Outbox<State> out) { if (MANAGER.equals(id())) out.broadcast(state); }
    public void update(Mailbox<State> in) {
      if (!in.has(MANAGER)) return;
      switch (in.from(MANAGER)) {
        case COMMIT: decide(true); break;
        case ABORT: decide(false); break;
        default: throw new IllegalStateException("no outcome at " + id());
      }
    }
  }
  static class Claims implements Specification<TwoPhaseCommitDraft> {
    public void specify(Spec<TwoPhaseCommitDraft> spec) {
      spec.property("agreement", Consensus.agreement());
      spec.property("commit is unanimous", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.willing));
    }
  }
}
