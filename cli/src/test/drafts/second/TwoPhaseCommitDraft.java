import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class TwoPhaseCommitDraft extends DecidingProcess<Boolean, String> {
    static final Pid MANAGER = Pid.of(0);
    static final String COMMIT = "commit", ABORT = "abort";
    boolean willing;
    String outcome;
    @Override protected void init(Boolean v) { willing = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Prepare(), new Finish()); }
    class Prepare extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) { out.send(MANAGER, willing); }
        @Override public void update(Mailbox<Boolean> in) {
            if (!willing) decide(ABORT);
            if (!MANAGER.equals(id()) || outcome != null) return;
            boolean all = in.size() == n();
            for (boolean yes : in) all &= yes;
            outcome = all ? COMMIT : ABORT;
        }
    }
    class Finish extends Round<String> {
        @Override public void send(Outbox<String> out) { if (outcome != null) out.broadcast(outcome); }
        @Override public void update(Mailbox<String> in) {
            if (!in.has(MANAGER)) return;
            switch (in.from(MANAGER)) {
                case COMMIT -> decide(COMMIT);
                case ABORT -> decide(ABORT);
                default -> throw new IllegalStateException("unexpected " + in);
            }
        }
    }
    static final class Claims implements Specification<TwoPhaseCommitDraft> {
        @Override public void specify(Spec<TwoPhaseCommitDraft> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.property("commit needs all", g -> g.none(p -> p.decided(COMMIT)) || g.forAll(p -> p.willing));
        }
    }
}
