import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Leaderless LastVoting (Maric, Sprenger and Basin). */
public class LeaderlessPaxosDraft extends DecidingProcess<Integer, Integer> {
  record Status(int prop, int when, Integer vote) {}
  int prop, when = -1;
  Integer vote, candidate;
  protected void init(Integer v) { prop = v; }
  protected List<Round<?>> rounds() { return List.of(new Find(), new Agree(), new Vote()); }
  Optional<Integer> majority(Mailbox<Integer> in) { return in.stream().distinct().filter(v -> in.countOf(v) > n() / 2).findAny(); }
  class Find extends Round<Status> {
    public void send(Outbox<Status> out) { out.broadcast(new Status(prop, when, vote)); }
    public void update(Mailbox<Status> in) {
      for (Status s : in) prop = Math.min(prop, s.prop());
      candidate = in.isMajority() ? Objects.requireNonNullElse(in.maxBy(Status::when).vote(), prop) : null;
    }
  }
  class Agree extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (candidate != null) out.broadcast(candidate); }
    public void update(Mailbox<Integer> in) { majority(in).ifPresent(v -> { vote = v; when = phase(); }); }
  }
  class Vote extends Round<Integer> {
    public void send(Outbox<Integer> out) { if (when == phase()) out.broadcast(vote); }
    public void update(Mailbox<Integer> in) { majority(in).ifPresent(v -> decide(v)); }
  }
  static class Claims implements Specification<LeaderlessPaxosDraft> {
    public void specify(Spec<LeaderlessPaxosDraft> spec) {
      Consensus.claim(spec, p -> p.prop);
    }
  }
}
