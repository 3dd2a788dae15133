import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** OneThirdRule with a counting loop. */
public final class AmberOneThird extends DecidingProcess<Integer, Integer> {
    int value;
    private int quorum() { return 2 * n() / 3 + 1; }

    @Override protected void init(Integer input) { value = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Exchange()); }

    final class Exchange extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(value);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.size() >= quorum()) {
                value = in.smallestMostOften();
                int same = 0;
                for (int v : in) {
                    if (v == value) same++;
                }
                if (same >= quorum()) decide(value);
            }
        }
    }

    static final class Claims implements Specification<AmberOneThird> {
        @Override public void specify(Spec<AmberOneThird> spec) {
            Consensus.claim(spec, p -> p.value);
        }
    }
}
