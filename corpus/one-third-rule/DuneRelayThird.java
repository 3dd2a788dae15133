import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** OneThirdRule with a round that spreads decisions. */
public final class DuneRelayThird extends DecidingProcess<Integer, Integer> {
    int proposed, current;

    @Override protected void init(Integer input) { proposed = input; current = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote(), new Spread()); }

    final class Vote extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(current);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.size() <= 2 * n() / 3) return;
            current = in.smallestMostOften();
            if (in.countOf(current) > 2 * n() / 3) decide(current);
        }
    }

    final class Spread extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (decided()) out.broadcast(decision());
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.isEmpty()) return;
            current = in.min();
            decide(current);
        }
    }

    static final class Claims implements Specification<DuneRelayThird> {
        @Override public void specify(Spec<DuneRelayThird> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("validity", Consensus.validity(p -> p.proposed));
        }
    }
}
