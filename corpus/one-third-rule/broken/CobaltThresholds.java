import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** A(T,E) of Biely et al. without corruption: T = n/2, E = 3n/4. */
public final class CobaltThresholds extends DecidingProcess<Integer, Integer> {
    Integer est;

    @Override protected void init(Integer input) { est = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }

    final class Vote extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(est);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!in.isMajority()) return;
            Integer top = in.smallestMostOften();
            long support = in.stream().filter(v -> v.equals(top)).count();
            est = top;
            if (3 * support > 2 * n() && !decided()) decide(top);
        }
    }

    static final class Claims implements Specification<CobaltThresholds> {
        @Override public void specify(Spec<CobaltThresholds> spec) {
            Consensus.claim(spec, p -> p.est);
        }
    }
}
