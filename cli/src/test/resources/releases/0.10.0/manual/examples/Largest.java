package examples;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import java.util.List;

/** The loop of ADR 0026, with its closed forms as assertions. */
public final class Largest extends DecidingProcess<Integer, Integer> {
    int x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Count());
    }

    final class Count extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            // region loop
            int best = -1;
            int k = 0;
            for (int v : in) {
                if (v > best) {
                    best = v;
                    k = 1;
                } else if (v == best) {
                    k++;
                }
            }
            // endregion
            assert best == (in.isEmpty() ? -1 : Math.max(-1, in.max()));
            assert k == in.countOf(best);
            decide(k);
        }
    }
}
