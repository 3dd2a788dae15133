import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** UniformVoting (Charron-Bost and Schiper). */
public class UniformVotingDraft extends DecidingProcess<Integer, Integer> {
  record Ballot(int x, Integer vote) {}
  int x;
  Integer vote;
  protected void init(Integer v) { x = v; }
  protected List<Round<?>> rounds() { return List.of(new Exchange(), new Vote()); }
  class Exchange extends Round<Integer> {
    public void send(Outbox<Integer> out) { out.broadcast(x); }
    public void update(Mailbox<Integer> in) {
      Set<Integer> values = in.stream().collect(Collectors.toSet());
      x = Collections.min(values);
      if (values.size() == 1) vote = x;
    }
  }
  class Vote extends Round<Ballot> {
    public void send(Outbox<Ballot> out) { out.broadcast(new Ballot(x, vote)); }
    public void update(Mailbox<Ballot> in) {
      x = in.stream().map(Ballot::vote).filter(Objects::nonNull).findFirst().orElse(in.min(Ballot::x));
      if (in.forAll(b -> Objects.equals(b.vote, x))) decide(x);
      vote = null;
    }
  }
  static class Claims implements Specification<UniformVotingDraft> {
    public void specify(Spec<UniformVotingDraft> spec) {
      spec.assume(PerRound.noSplit());
      Consensus.claim(spec, p -> p.x);
    }
  }
}
