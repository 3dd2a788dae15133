package examples;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Each process learns the inputs of all, also through others, and decides the table once it is complete. */
public final class Census extends DecidingProcess<Integer, Map<Pid, Integer>> {
    int x;
    final Map<Pid, Integer> known = new HashMap<>();

    @Override
    protected void init(Integer input) {
        x = input;
        known.put(id(), input);
    }

    final class Gossip extends Round<Map<Pid, Integer>> {
        @Override
        public void send(Outbox<Map<Pid, Integer>> out) {
            out.broadcast(known);
        }

        @Override
        public void update(Mailbox<Map<Pid, Integer>> in) {
            for (Map<Pid, Integer> theirs : in) {
                known.putAll(theirs);
            }
            if (known.size() == n()) {
                decide(Map.copyOf(known));
            }
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gossip());
    }

    static final class Claims implements Specification<Census> {
        @Override
        public void specify(Spec<Census> spec) {
            // region copies
            spec.invariant(
                    "an entry is its owner's value",
                    g -> g.forAll(p -> g.forAll(q -> p.known.getOrDefault(q.id(), q.x) == q.x)));
            // endregion
            spec.invariant(
                    "a decision has the value of each process",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> p.decision().containsKey(q.id())
                            && p.decision().get(q.id()) == q.x)));
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
