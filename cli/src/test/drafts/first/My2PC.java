import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class My2PC extends DecidingProcess<Boolean, My2PC.Outcome> {
    public enum Outcome { COMMIT, ABORT }
    boolean willing;
    Outcome outcome;
    protected void init(Boolean v) { willing = v; }
    protected List<Round<?>> rounds() { return List.of(new Vote(), new Announce()); }
    class Vote extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.send(Pid.of(0), willing); }
        public void update(Mailbox<Boolean> in) {
            if (position() != 0 || outcome != null) return;
            boolean ok = in.size() == n();
            for (boolean yes : in) ok &= yes;
            outcome = ok ? Outcome.COMMIT : Outcome.ABORT;
        }
    }
    class Announce extends Round<Outcome> {
        public void send(Outbox<Outcome> out) { if (outcome != null) out.broadcast(outcome); }
        public void update(Mailbox<Outcome> in) {
            if (!willing) decide(Outcome.ABORT);
            else if (!in.isEmpty()) decide(in.any());
        }
    }
    static class Claims implements Specification<My2PC> {
        public void specify(Spec<My2PC> s) {
            s.property("agreement", Consensus.agreement());
            s.property("commit needs all", g -> g.none(p -> p.decided(Outcome.COMMIT)) || g.forAll(p -> p.willing));
        }
    }
}
