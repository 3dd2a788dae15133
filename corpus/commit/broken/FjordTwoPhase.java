import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Two-phase commit (Gray). */
public final class FjordTwoPhase extends DecidingProcess<Boolean, Boolean> {
    boolean willing;
    Pid manager() { return rotating(0); }

    @Override protected void init(Boolean input) { willing = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote(), new Outcome()); }

    final class Vote extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            out.send(manager(), willing);
        }
        @Override public void update(Mailbox<Boolean> in) {
            if (decided()) return;
            if (id().equals(manager())) decide(in.isMajority() && in.forAll(v -> v));
            else if (!willing) decide(false);
        }
    }

    final class Outcome extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            if (id().equals(manager()) && decided()) out.broadcast(decision());
        }
        @Override public void update(Mailbox<Boolean> in) {
            if (in.has(manager())) decide(in.from(manager()));
        }
    }

    static final class Claims implements Specification<FjordTwoPhase> {
        @Override public void specify(Spec<FjordTwoPhase> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("commit needs all yes", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.willing));
        }
    }
}
