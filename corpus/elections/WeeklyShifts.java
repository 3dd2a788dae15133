import dev.earshot.specs.*;
import java.util.*;

/** Processes take turns in seven shifts, by their positions. So a seventh of them is on duty, give or take one. */
public final class WeeklyShifts extends RoundProcess<Boolean, Integer> {
    boolean onDuty;

    @Override
    protected void init(Boolean input) {
        onDuty = position() % 7 == 0;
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
            onDuty = position() % 7 == (round() + 1) % 7;
        }
    }

    static final class Claims implements Specification<WeeklyShifts> {
        @Override
        public void specify(Spec<WeeklyShifts> spec) {
            spec.invariant("a seventh is on duty", g -> g.count(p -> p.onDuty) >= g.n() / 7
                    && g.count(p -> p.onDuty) <= g.n() / 7 + 1);
        }
    }
}
