import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/** LastVoting with heartbeats. A follower that has missed one stays passive until the link has proved steady. */
public final class HeartbeatVoting extends CoordinatedProcess<Integer, Integer> {
    static final int PROBATION = 3;

    record Stamped(Integer x, int ts) {}

    record Beat(Optional<Integer> proposal) {}

    Integer x;
    int ts = -1;
    int probation;
    Optional<Integer> vote = Optional.empty();

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Heartbeat(), new Confirm());
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            vote = in.isMajority() ? Optional.of(in.maxBy(Stamped::ts).x()) : Optional.empty();
        }
    }

    final class Heartbeat extends FromCoordinator<Beat> {
        @Override
        public void send(Outbox<Beat> out) {
            if (id() == coord()) {
                out.broadcast(new Beat(vote));
            }
        }

        @Override
        public void update(Mailbox<Beat> in) {
            if (!in.has(coord())) {
                probation = PROBATION;
            } else if (probation > 0) {
                probation--;
            } else if (in.from(coord()).proposal().isPresent()) {
                x = in.from(coord()).proposal().get();
                ts = phase();
            }
            vote = Optional.empty();
        }
    }

    final class Confirm extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts == phase()) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<HeartbeatVoting> {
        @Override
        public void specify(Spec<HeartbeatVoting> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
