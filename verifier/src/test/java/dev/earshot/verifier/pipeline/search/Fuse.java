package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/** Fires a round after it is armed, which only a mailbox with more than n messages does. It also counts rounds. */
public final class Fuse extends RoundProcess<Boolean, Boolean> {
    boolean armed;
    boolean fired;
    public int age;

    @Override
    protected void init(Boolean input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Burn());
    }

    @Override
    protected Optional<Boolean> output() {
        return Optional.empty();
    }

    final class Burn extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            fired = armed;
            armed = in.size() > n();
            age = age < 1000 ? age + 1 : age;
        }
    }

    static final class Claims implements Specification<Fuse> {
        @Override
        public void specify(Spec<Fuse> spec) {
            spec.property("never fired", g -> g.none(p -> p.fired));
        }
    }
}
