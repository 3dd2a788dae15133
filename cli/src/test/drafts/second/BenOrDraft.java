import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class BenOrDraft extends DecidingProcess<Integer, Integer> {
    static final int UNKNOWN = -1;
    int x, proposal = UNKNOWN;
    @Override protected void init(Integer v) { x = v & 1; }
    int f() { return (n() - 1) / 2; }
    @Override protected List<Round<?>> rounds() { return List.of(new Report(), new Propose()); }
    class Report extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(x); }
        @Override public void update(Mailbox<Integer> in) {
            proposal = UNKNOWN;
            for (int v = 0; v <= 1; v++) if (in.countOf(v) > n() / 2) proposal = v;
        }
    }
    class Propose extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(proposal); }
        @Override public void update(Mailbox<Integer> in) {
            int support = 0;
            for (int v : in) {
                if (v != UNKNOWN) { x = v; support++; }
            }
            if (support > f()) decide(x);
            else if (support == 0) x = coin() ? 1 : 0;
        }
    }
    static final class Claims implements Specification<BenOrDraft> {
        @Override public void specify(Spec<BenOrDraft> spec) {
            spec.assume(PerRound.allButAtMost(BenOrDraft::f));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
