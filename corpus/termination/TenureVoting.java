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

/** LastVoting in which a follower serves one coordinator at a time, and the first phase needs no estimates. */
public final class TenureVoting extends CoordinatedProcess<Integer, Integer> {
    record Estimate(int value, int stamp) {}

    enum Role { IDLE, PROPOSING, ANNOUNCING }

    int x;
    int stamp;
    int proposal;
    Role role = Role.IDLE;
    Optional<Pid> serving = Optional.empty();

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gather(), new Offer(), new Reply(), new Close());
    }

    final class Gather extends ToCoordinator<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            if (serving.isEmpty() && phase() > 0) {
                out.send(coord(), new Estimate(x, stamp));
            }
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            if (id() != coord()) {
                return;
            }
            if (phase() == 0) {
                proposal = x;
                role = Role.PROPOSING;
            } else if (in.isMajority()) {
                proposal = in.maxBy(Estimate::stamp).value();
                role = Role.PROPOSING;
            }
        }
    }

    final class Offer extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (role == Role.PROPOSING) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (serving.isEmpty() && in.has(coord())) {
                x = in.from(coord());
                stamp = phase() + 1;
                serving = Optional.of(coord());
            }
        }
    }

    final class Reply extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (serving.isPresent()) {
                out.send(serving.get(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (role == Role.PROPOSING && in.isMajority()) {
                role = Role.ANNOUNCING;
            }
        }
    }

    final class Close extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (role == Role.ANNOUNCING) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            role = Role.IDLE;
            serving = Optional.empty();
            proposal = 0;
        }
    }

    static final class Claims implements Specification<TenureVoting> {
        @Override
        public void specify(Spec<TenureVoting> spec) {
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
