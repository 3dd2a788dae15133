import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;
import java.util.stream.*;

/** Ben-Or randomized consensus. */
public class BenOrDraft extends DecidingProcess<Boolean, Boolean> {
    boolean x;
    Boolean candidate;
    protected void init(Boolean v) { x = v; }
    class Report extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.broadcast(x); }
        public void update(Mailbox<Boolean> in) {
            candidate = null;
            for (boolean b : List.of(false, true)) if (in.countOf(b) > n() / 2) candidate = b;
        }
    }
    class Ratify extends Round<Optional<Boolean>> {
        public void send(Outbox<Optional<Boolean>> out) { out.broadcast(Optional.ofNullable(candidate)); }
        public void update(Mailbox<Optional<Boolean>> in) {
            x = in.stream().flatMap(Optional::stream).findFirst().orElseGet(() -> coin());
            if (in.count(Optional::isPresent) > n() / 2) decide(x);
        }
    }

    protected List<Round<?>> rounds() {
        return List.of(new Report(), new Ratify());
    }

    static final class Claims implements Specification<BenOrDraft> {
        public void specify(Spec<BenOrDraft> spec) {
            spec.assume(PerRound.majority());
            Consensus.claim(spec, p -> p.x);
        }
    }
}
