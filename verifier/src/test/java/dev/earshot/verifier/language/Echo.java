package dev.earshot.verifier.language;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import java.util.List;
import java.util.Optional;

/** Tells its input in two rounds, and keeps what it heard of each process in the last one. */
class Echo extends DecidingProcess<Boolean, Boolean> {
    boolean x;
    int heard;
    PidMap<Optional<Boolean>> told;

    @Override
    protected void init(Boolean input) {
        x = input;
        told = PidMap.of(n(), q -> Optional.empty());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Count(), new Keep());
    }

    final class Count extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            heard = in.size();
            told = PidMap.of(n(), q -> Optional.empty());
        }
    }

    final class Keep extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            heard = in.size();
            told = PidMap.of(n(), q -> in.has(q) ? Optional.of(in.from(q)) : Optional.empty());
        }
    }

    boolean isMisledBy(Echo other) {
        return told.get(other.id()).equals(Optional.of(!other.x));
    }
}
