import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** LastVoting in which a process that has voted turns down a proposal of another value. */
public final class Twice extends CoordinatedProcess<Integer, Integer> {
    /** Whether it gives in after turning down one proposal. If not, two votes can block each other for ever. */
    static final boolean GIVES_IN = true;

    static final int GOOD_PHASES = 2;

    record Estimate(Integer x, int ts) {}

    Integer x;
    int ts = -1;
    Integer vote;
    boolean ready;
    boolean refused;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    final class Collect extends ToCoordinator<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.send(coord(), new Estimate(x, ts));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            vote = in.isMajority() ? in.maxBy(Estimate::ts).x() : null;
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vote != null) out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.has(coord())) return;
            boolean objects = ts >= 0 && !x.equals(in.from(coord())) && !(GIVES_IN && refused);
            refused |= objects;
            if (!objects) {
                x = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase()) out.send(coord(), true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            ready = vote != null && in.isMajority();
        }
    }

    final class Decide extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ready) out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) decide(in.from(coord()));
        }
    }

    static final class Claims implements Specification<Twice> {
        @Override
        public void specify(Spec<Twice> spec) {
            Consensus.claim(spec, p -> p.x);
            var good = spec.termination("all decide");
            for (int phase = 1; phase <= GOOD_PHASES; phase++) {
                good = good.when(PerRound.coordinatorHearsMajority(p -> p.coord())).then()
                        .when(PerRound.coordinatorHeardByAll(p -> p.coord())).then()
                        .when(PerRound.coordinatorHearsMajority(p -> p.coord())).then()
                        .when(PerRound.coordinatorHeardByAll(p -> p.coord()));
                good = phase < GOOD_PHASES ? good.then() : good.then("all have decided", Consensus.allDecided());
            }
        }
    }
}
