import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** A(T,E), OneThirdRule with two thresholds. */
public class AteDraft extends DecidingProcess<String, String> {
    String value;
    int t, e;
    protected void init(String v) { value = v; e = Math.floorDiv(3 * n(), 4); t = 2 * (n() - e - 1); }
    class Exchange extends Round<String> {
        public void send(Outbox<String> out) { out.broadcast(value); }
        public void update(Mailbox<String> in) {
            if (in.size() > t) value = in.smallestMostOften();
            Map<String, Long> counts = in.stream().collect(Collectors.groupingBy(v -> v, Collectors.counting()));
            counts.forEach((v, c) -> { if (c > e) decide(v); });
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    static final class Claims implements Specification<AteDraft> {
        public void specify(Spec<AteDraft> spec) {
            Consensus.claim(spec, p -> p.value);
            spec.invariant("locked", g -> g.forAll(p -> !p.decided() || g.count(q -> Objects.equals(q.value, p.decision())) > p.e));
        }
    }
}
