import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class LcrDraft extends DecidingProcess<Integer, Integer> {
    int uid, pending;
    boolean leader;
    @Override protected void init(Integer ignored) { pending = uid = id().index(); }
    @Override protected List<Round<?>> rounds() { return List.of(new Pass()); }
    class Pass extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (pending != -1) out.send(Pid.of((uid + 1) % n()), pending); }
        @Override public void update(Mailbox<Integer> in) {
            pending = -1;
            for (int v : in) {
                if (v > uid) pending = v;
                else if (v == uid) { leader = true; decide(uid); }
            }
        }
    }
    static final class Claims implements Specification<LcrDraft> {
        @Override public void specify(Spec<LcrDraft> spec) {
            spec.property("largest wins", g -> g.forAll(p -> !p.leader || g.forAll(q -> q.uid <= p.uid)));
        }
    }
}
