import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Decentralised commit (Skeen), votes retransmitted and accumulated. */
public final class GroveDecentralCommit extends DecidingProcess<Boolean, Boolean> {
    boolean willing;
    PidSet yes = PidSet.empty();

    @Override protected void init(Boolean input) { willing = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Votes()); }

    final class Votes extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            out.broadcast(willing);
        }
        @Override public void update(Mailbox<Boolean> in) {
            yes = yes.or(in.where(v -> v).senders());
            if (in.exists(v -> !v)) decide(false);
            else if (yes.size() >= n() - 1) decide(true);
        }
    }

    static final class Claims implements Specification<GroveDecentralCommit> {
        @Override public void specify(Spec<GroveDecentralCommit> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("commit needs all yes", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.willing));
        }
    }
}
