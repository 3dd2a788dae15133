package org.other;

import dev.earshot.specs.*;
import java.util.List;

/** Breaks agreement, and has no test. */
public final class Stubborn extends DecidingProcess<Boolean, Boolean> {
    boolean own;

    @Override
    protected void init(Boolean input) {
        own = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Insist());
    }

    final class Insist extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {}

        @Override
        public void update(Mailbox<Boolean> in) {
            decide(own);
        }
    }

    static final class Claims implements Specification<Stubborn> {
        @Override
        public void specify(Spec<Stubborn> spec) {
            spec.property("agreement", Consensus.agreement());
        }
    }
}
