import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Two-phase commit (Gray). */
public class TwoPhaseCommitDraft extends DecidingProcess<Boolean, Boolean> {
    static final Pid MANAGER = Pid.of(0);
    boolean willing;
    protected void init(Boolean v) { willing = v; }
    class Prepare extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.send(MANAGER, willing); }
        public void update(Mailbox<Boolean> in) {
            if (!MANAGER.equals(id()) || decided()) return;
            boolean ok = in.size() == n();
            for (boolean yes : in) ok &= yes;
            decide(ok);
        }
    }
    class Commit extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { output().ifPresent(out::broadcast); }
        public void update(Mailbox<Boolean> in) { if (in.has(MANAGER)) decide(in.from(MANAGER)); }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Commit());
    }

    static final class Claims implements Specification<TwoPhaseCommitDraft> {
        public void specify(Spec<TwoPhaseCommitDraft> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.invariant("commit is unanimous", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.willing));
        }
    }
}
