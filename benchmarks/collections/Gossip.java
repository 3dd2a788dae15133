import dev.earshot.specs.*;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Stores and sends a set of processes, and decides once it holds all of them. */
public final class Gossip extends DecidingProcess<Boolean, Boolean> {
    Set<Pid> known = new HashSet<>();

    @Override
    protected void init(Boolean input) {
        known.add(id());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tell());
    }

    final class Tell extends Round<Set<Pid>> {
        @Override
        public void send(Outbox<Set<Pid>> out) {
            out.broadcast(known);
        }

        @Override
        public void update(Mailbox<Set<Pid>> in) {
            for (Set<Pid> theirs : in) {
                known.addAll(theirs);
            }
            if (known.size() == n()) {
                decide(true);
            }
        }
    }

    static final class Claims implements Specification<Gossip> {
        @Override
        public void specify(Spec<Gossip> spec) {
            spec.invariant("not empty", g -> g.forAll(p -> !p.known.isEmpty()));
            spec.property("agreement", Consensus.agreement());
        }
    }
}
