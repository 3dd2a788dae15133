import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;

/** Each process notes whom it has heard. If all hear a majority, then a majority has noted the same process. */
public final class WellHeard extends RoundProcess<Boolean, Integer> {
    PidSet trusted;

    @Override
    protected void init(Boolean input) {
        trusted = PidSet.all(n());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Beat());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Beat extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            trusted = in.senders();
        }
    }

    static final class Claims implements Specification<WellHeard> {
        @Override
        public void specify(Spec<WellHeard> spec) {
            spec.assume(PerRound.majority());
            spec.property("a majority trusts somebody", g -> g.exists(q -> 2 * g.count(p -> p.trusted.contains(q.id())) > g.n()));
        }
    }
}
