import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class PhaseKingDraft extends DecidingProcess<Boolean, Boolean> {
    boolean pref, maj;
    int mult, f, king;
    @Override protected void init(Boolean v) { pref = v; f = (n() - 1) / 4; }
    @Override protected List<Round<?>> rounds() { return List.of(new Exchange(), new King()); }
    class Exchange extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) { out.broadcast(pref); }
        @Override public void update(Mailbox<Boolean> in) {
            int ones = (int) IntStream.range(0, n()).mapToObj(Pid::of).filter(in::has).filter(in::from).count();
            maj = ones > n() / 2;
            mult = maj ? ones : n() - ones;
        }
    }
    class King extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) { if (id().index() == king) out.broadcast(maj); }
        @Override public void update(Mailbox<Boolean> in) {
            if (decided()) return;
            boolean tiebreak = in.has(Pid.of(king)) && in.from(Pid.of(king));
            pref = mult > n() / 2 + f ? maj : tiebreak;
            if (king++ == f) decide(pref);
        }
    }
    static final class Claims implements Specification<PhaseKingDraft> {
        @Override public void specify(Spec<PhaseKingDraft> spec) {
            spec.assume(PerRound.sendOmission(p -> p.f));
            spec.property("agreement", Consensus.agreement());
            spec.property("validity", Consensus.unanimity(p -> p.pref));
        }
    }
}
