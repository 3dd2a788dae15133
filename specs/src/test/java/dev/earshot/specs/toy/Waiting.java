package dev.earshot.specs.toy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;

/** Decides when it has heard of all; whose input is 0 throws before it says anything. */
public final class Waiting extends RoundProcess<Integer, Integer> {
    private int input;
    private boolean all;

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Step());
    }

    @Override
    protected Optional<Integer> output() {
        return all ? Optional.of(input) : Optional.empty();
    }

    private final class Step extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (input == 0) {
                throw new IllegalStateException("zero");
            }
            out.broadcast(input);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            all = in.isComplete();
        }

        @Override
        public boolean enough(Mailbox<Integer> in) {
            return in.isComplete();
        }
    }
}
