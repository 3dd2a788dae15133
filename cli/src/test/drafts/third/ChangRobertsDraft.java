import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Chang-Roberts ring election. */
public class ChangRobertsDraft extends DecidingProcess<Integer, Integer> {
    int best;
    protected void init(Integer unused) { best = id().index(); }
    class Pass extends Round<Integer> {
        public void send(Outbox<Integer> out) { out.send(Pid.of((id().index() + 1) % n()), best); }
        public void update(Mailbox<Integer> in) {
            for (int uid : in) {
                if (uid == id().index()) decide(uid);
                best = Math.max(best, uid);
            }
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Pass());
    }

    static final class Claims implements Specification<ChangRobertsDraft> {
        public void specify(Spec<ChangRobertsDraft> spec) {
            spec.property("one leader", g -> g.count(p -> p.decided()) <= 1);
            spec.invariant("in range", g -> g.forAll(p -> p.id().index() <= p.best && p.best < g.n()));
        }
    }
}
