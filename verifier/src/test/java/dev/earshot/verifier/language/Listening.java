package dev.earshot.verifier.language;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;

/** Tells a number, and is shown the largest that it hears. */
abstract class Listening<I> extends RoundProcess<I, Integer> {
    int x;

    abstract void heard(int largest);

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tell());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Tell extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                heard(in.max());
            }
        }
    }
}
