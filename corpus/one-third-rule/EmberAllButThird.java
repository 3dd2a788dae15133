import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** OneThirdRule, original wording: adopt a value all but under n/3 messages carry, else the least. */
public final class EmberAllButThird extends RoundProcess<Integer, Integer> {
    int x, result;
    boolean done;
    @Override protected Optional<Integer> output() { return done ? Optional.of(result) : Optional.empty(); }

    @Override protected void init(Integer input) { x = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Step()); }

    final class Step extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (3 * in.size() > 2 * n()) {
                int common = in.smallestMostOften();
                int others = in.count(v -> v != common);
                x = 3 * others < n() ? common : in.min();
                if (3 * in.countOf(common) > 2 * n()) {
                    result = common;
                    done = true;
                }
            }
        }
    }

    static final class Claims implements Specification<EmberAllButThird> {
        @Override public void specify(Spec<EmberAllButThird> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
