import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Interactive consistency by gossip of known inputs. */
public class GossipVectorDraft extends DecidingProcess<Integer, Integer> {
  final Map<Pid, Integer> known = new HashMap<>();
  int input;
  protected void init(Integer v) { input = v; known.put(id(), v); }
  protected List<Round<?>> rounds() { return List.of(new Gossip()); }
  class Gossip extends Round<Map<Pid, Integer>> {
    public void send(Outbox<Map<Pid, Integer>> out) { out.broadcast(new HashMap<>(known)); }
    public void update(Mailbox<Map<Pid, Integer>> in) {
      for (var view : in) known.putAll(view);
      if (known.size() == n()) decide(Collections.max(known.values()));
    }
  }
  static class Claims implements Specification<GossipVectorDraft> {
    public void specify(Spec<GossipVectorDraft> spec) {
      spec.invariant("entries are true", g -> g.forAll(p -> g.forAll(q -> p.known.getOrDefault(q.id(), q.input) == q.input)));
      Consensus.claim(spec, p -> p.input);
      spec.termination("all decide").when(PerRound.complete()).then("done", Consensus.allDecided());
    }
  }
}
