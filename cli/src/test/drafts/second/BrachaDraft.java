import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class BrachaDraft extends DecidingProcess<String, String> {
    String payload, echo, ready;
    final Map<String, Set<Pid>> readies = new HashMap<>();
    @Override protected void init(String v) { payload = v; }
    int f() { return (n() - 1) / 3; }
    @Override protected List<Round<?>> rounds() { return List.of(new Initial(), new Echo(), new Ready()); }
    class Initial extends Round<String> {
        @Override public void send(Outbox<String> out) { if (id().index() == 0) out.broadcast(payload); }
        @Override public void update(Mailbox<String> in) { if (echo == null && in.has(Pid.of(0))) echo = in.from(Pid.of(0)); }
    }
    class Echo extends Round<String> {
        @Override public void send(Outbox<String> out) { if (echo != null) out.broadcast(echo); }
        @Override public void update(Mailbox<String> in) {
            for (String m : in) if (ready == null && in.countOf(m) >= Math.ceil((n() + f() + 1) / 2.0)) ready = m;
        }
    }
    class Ready extends Round<String> {
        @Override public void send(Outbox<String> out) { if (ready != null) out.broadcast(ready); }
        @Override public void update(Mailbox<String> in) {
            for (Pid q : in.senders()) readies.computeIfAbsent(in.from(q), k -> new HashSet<>()).add(q);
            for (var e : readies.entrySet()) {
                if (ready == null && e.getValue().size() > f()) ready = e.getKey();
                if (!decided() && e.getValue().size() > 2 * f()) decide(e.getKey());
            }
        }
    }
    static final class Claims implements Specification<BrachaDraft> {
        @Override public void specify(Spec<BrachaDraft> spec) {
            spec.property("consistency", Consensus.agreement());
            spec.property("integrity", g -> g.forAll(p -> !p.decided() || p.decision().equals(g.at(Pid.of(0)).payload)));
        }
    }
}
