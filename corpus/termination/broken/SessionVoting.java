import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/** LastVoting with sessions: accepting a proposal opens one with its coordinator, whose last message closes it. */
public final class SessionVoting extends CoordinatedProcess<Integer, Integer> {
    record Stamped(Integer x, int ts) {}

    record Outcome(Optional<Integer> chosen) {}

    Integer x;
    int ts;
    Pid session;
    Integer vote;
    boolean chosen;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Open(), new Acknowledge(), new Finish());
    }

    private boolean available() {
        return session == null || session == coord();
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            if (available()) {
                out.send(coord(), new Stamped(x, ts));
            }
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            vote = in.isMajority() ? in.maxBy(Stamped::ts).x() : null;
        }
    }

    final class Open extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vote != null) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (available() && in.has(coord())) {
                session = coord();
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase() + 1) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            chosen = vote != null && in.isMajority();
        }
    }

    final class Finish extends FromCoordinator<Outcome> {
        @Override
        public void send(Outbox<Outcome> out) {
            if (id() == coord()) {
                out.broadcast(new Outcome(chosen ? Optional.of(vote) : Optional.empty()));
            }
        }

        @Override
        public void update(Mailbox<Outcome> in) {
            if (in.has(coord())) {
                Optional<Integer> result = in.from(coord()).chosen();
                if (result.isPresent()) {
                    decide(result.get());
                }
                if (available()) {
                    session = null;
                }
            }
            vote = null;
            chosen = false;
        }
    }

    static final class Claims implements Specification<SessionVoting> {
        @Override
        public void specify(Spec<SessionVoting> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
