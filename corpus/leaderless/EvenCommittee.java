import dev.earshot.specs.*;
import java.util.*;

/** The processes at even positions form a committee. A process decides a value that a majority of the committee holds. */
public final class EvenCommittee extends DecidingProcess<Boolean, Boolean> {
    boolean x;

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (position() % 2 == 0) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            int seats = (n() + 1) / 2;
            if (!decided() && 2 * in.countOf(x) > seats) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<EvenCommittee> {
        @Override
        public void specify(Spec<EvenCommittee> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.invariant("a decision has a majority of the committee", g -> g.forAll(p -> !p.decided()
                    || 2 * g.count(q -> q.position() % 2 == 0 && q.x == p.decision()) > (g.n() + 1) / 2));
        }
    }
}
