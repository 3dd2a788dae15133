package dev.earshot.protocols.values;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import java.util.List;

/** All decide the input of p0. */
final class Relay<V> extends DecidingProcess<V, V> {
    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Pass());
    }

    final class Pass extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (!decided() && in.has(Pid.of(0))) {
                decide(in.from(Pid.of(0)));
            }
        }
    }
}
