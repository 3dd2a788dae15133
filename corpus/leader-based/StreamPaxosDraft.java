import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Three-round Paxos in which every acceptor is a learner. */
public class StreamPaxosDraft extends DecidingProcess<String, String> {
  record Promise(int ballot, String value) {}
  Promise accepted;
  Optional<String> proposal = Optional.empty();
  protected void init(String v) { accepted = new Promise(-1, v); }
  protected List<Round<?>> rounds() { return Arrays.asList(new Prepare(), new Accept(), new Learn()); }
  class Prepare extends Round<Promise> {
    public void send(Outbox<Promise> out) { out.send(rotating(phase()), accepted); }
    public void update(Mailbox<Promise> in) {
      proposal = in.isMajority() ? in.stream().max(Comparator.comparingInt(Promise::ballot)).map(Promise::value) : Optional.empty();
    }
  }
  class Accept extends Round<String> {
    public void send(Outbox<String> out) { proposal.ifPresent(out::broadcast); }
    public void update(Mailbox<String> in) { in.stream().findFirst().ifPresent(v -> accepted = new Promise(phase(), v)); }
  }
  class Learn extends Round<Promise> {
    public void send(Outbox<Promise> out) { out.broadcast(accepted); }
    public void update(Mailbox<Promise> in) {
      var fresh = in.stream().filter(m -> m.ballot() == phase()).toList();
      if (fresh.size() > n() / 2) decide(fresh.get(0).value());
    }
  }
  static class Claims implements Specification<StreamPaxosDraft> {
    public void specify(Spec<StreamPaxosDraft> spec) {
      Consensus.claim(spec, p -> p.accepted.value());
      spec.reachable("all decide", Consensus.allDecided());
    }
  }
}
