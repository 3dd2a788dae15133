import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** OneThirdRule with forwarded decisions. */
public class GossipOneThirdDraft extends DecidingProcess<Integer, Integer> {
    record Note(int value, boolean done) {}
    int x;
    protected void init(Integer v) { x = v; }
    class Vote extends Round<Note> {
        public void send(Outbox<Note> out) { out.broadcast(new Note(x, decided())); }
        public void update(Mailbox<Note> in) {
            if (decided()) return;
            List<Integer> values = new ArrayList<>();
            for (Note note : in) {
                if (note.done()) { x = note.value(); decide(x); return; }
                values.add(note.value());
            }
            if (values.size() * 3 <= n() * 2) return;
            x = Collections.min(values);
            for (Integer v : values) {
                if (2 * Collections.frequency(values, v) > values.size()) { x = v; break; }
            }
            if (Collections.frequency(values, x) * 3 > n() * 2) decide(x);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    static final class Claims implements Specification<GossipOneThirdDraft> {
        public void specify(Spec<GossipOneThirdDraft> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.invariant("locked", g -> g.forAll(p -> !p.decided() || p.decided(p.x) && 3 * g.count(q -> q.x == p.x) > 2 * g.n()));
        }
    }
}
