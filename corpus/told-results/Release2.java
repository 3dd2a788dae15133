import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;

/** Commits if all vote yes. Who has voted no releases its lock. */
public final class Release2 extends DecidingProcess<Boolean, Boolean> {
    boolean vote; boolean released;
    @Override protected void init(Boolean v) { vote = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }
    final class Vote extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) { out.broadcast(vote); }
        @Override public void update(Mailbox<Boolean> in) {
            if (in.countOf(true) == n()) decide(true);
            if (!vote) released = true;
        }
    }
    static final class Claims implements Specification<Release2> {
        @Override public void specify(Spec<Release2> s) {
            s.invariant("only commits", g -> g.forAll(p -> !p.decided(false)));
            s.invariant("who releases has voted no", g -> g.forAll(p -> !p.released || !p.vote));
            s.step("no commit after a release", (a, b) -> a.forAll(p -> !p.released || p.decided() || !b.at(p).decided()));
            s.property("agreement", Consensus.agreement());
            s.step("irrevocability", Consensus.irrevocability());
            s.allowTelling("no commit after a release");
        }
    }
}
