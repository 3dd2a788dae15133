package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayDeque;
import java.util.List;

/** Decides a value after it has waited in a queue. Validity needs an invariant about the elements of that queue. */
public final class QueuedValues extends DecidingProcess<Integer, Integer> {
    int input;
    ArrayDeque<Integer> pending = new ArrayDeque<>();

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Serve(), new Enqueue());
    }

    final class Serve extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {}

        @Override
        public void update(Mailbox<Integer> in) {
            if (!pending.isEmpty()) {
                decide(pending.removeFirst());
            }
        }
    }

    final class Enqueue extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(input);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                pending.addLast(in.min());
            }
        }
    }

    static final class Claims implements Specification<QueuedValues> {
        @Override
        public void specify(Spec<QueuedValues> spec) {
            spec.property("validity", Consensus.validity(p -> p.input));
        }
    }
}
