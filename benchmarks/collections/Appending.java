import dev.earshot.specs.*;
import java.util.ArrayList;
import java.util.List;

/** Appends to a list in each round, and decides once it has more than 1,000 entries. */
public final class Appending extends DecidingProcess<Boolean, Boolean> {
    List<Integer> log = new ArrayList<>();

    @Override
    protected void init(Boolean input) {
        log.add(0);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Append());
    }

    final class Append extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(log.get(log.size() - 1));
        }

        @Override
        public void update(Mailbox<Integer> in) {
            log.add(in.size());
            if (log.size() > 1_000) {
                decide(true);
            }
        }
    }

    static final class Claims implements Specification<Appending> {
        @Override
        public void specify(Spec<Appending> spec) {
            spec.invariant("not empty", g -> g.forAll(p -> !p.log.isEmpty()));
            spec.property("agreement", Consensus.agreement());
        }
    }
}
