package dev.earshot.protocols.state;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;

/** All decide true only if the queue still holds the very request that another field does. */
final class Queued extends DecidingProcess<Integer, Boolean> {
    static final class Request {
        int age;
    }

    final Request current = new Request();
    final List<Request> queue = new ArrayList<>(List.of(current));

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Wait());
    }

    final class Wait extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(0);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (++current.age == 12) {
                decide(queue.contains(current) && queue.get(0).age == 12);
            }
        }
    }

    static final class Claims implements Specification<Queued> {
        @Override
        public void specify(Spec<Queued> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.invariant("nobody decides false", g -> g.none(p -> p.decided(false)));
        }
    }
}
