import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** LastVoting (Charron-Bost and Schiper). */
public class LoopLastVotingDraft extends DecidingProcess<Integer, Integer> {
  record Estimate(int value, int ts) {}
  int x, vote, ts = -1;
  boolean commit, ready;
  protected void init(Integer v) { x = v; }
  Pid coord() { return rotating(phase()); }
  protected List<Round<?>> rounds() { return List.of(new Collect(), new Propose(), new Ack(), new Announce()); }
  class Collect extends Round<Estimate> {
    public void send(Outbox<Estimate> out) { out.send(coord(), new Estimate(x, ts)); }
    public void update(Mailbox<Estimate> in) {
      if (!id().equals(coord()) || in.size() <= n() / 2) return;
      Estimate best = null;
      for (Estimate e : in) if (best == null || e.ts > best.ts) best = e;
      vote = best.value;
      commit = true;
    }
  }
  class Propose extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (commit) out.broadcast(vote); }
    public void update(Mailbox<Integer> in) { if (in.has(coord())) { x = in.from(coord()); ts = phase(); } }
  }
  class Ack extends Round<String> {
    public void send(Outbox<String> out) { if (ts == phase()) out.send(coord(), "ack"); }
    public void update(Mailbox<String> in) { ready = in.isMajority(); }
  }
  class Announce extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (ready) out.broadcast(vote); }
    public void update(Mailbox<Integer> in) {
      if (in.has(coord())) decide(in.from(coord()));
      commit = ready = false;
    }
  }
  static class Claims implements Specification<LoopLastVotingDraft> {
    public void specify(Spec<LoopLastVotingDraft> spec) {
      Consensus.claim(spec, p -> p.x);
      spec.invariant("no future stamps", g -> g.forAll(p -> p.ts <= g.phase()));
    }
  }
}
