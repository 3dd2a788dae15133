package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Floods the set of the values that it has seen, and decides the least that it hears of. */
public final class SeenValues extends DecidingProcess<Integer, Integer> {
    int input;
    Set<Integer> seen = new HashSet<>();

    @Override
    protected void init(Integer value) {
        input = value;
        seen.add(value);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<Set<Integer>> {
        @Override
        public void send(Outbox<Set<Integer>> out) {
            out.broadcast(Set.copyOf(seen));
        }

        @Override
        public void update(Mailbox<Set<Integer>> in) {
            in.forEach(seen::addAll);
            if (in.isMajority() && !seen.isEmpty()) {
                decide(Collections.min(seen));
            }
        }
    }

    static final class Claims implements Specification<SeenValues> {
        @Override
        public void specify(Spec<SeenValues> spec) {
            spec.property("validity", Consensus.validity(p -> p.input));
        }
    }
}
