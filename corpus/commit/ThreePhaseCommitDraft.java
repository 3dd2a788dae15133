import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Quorum-based three-phase commit (Skeen, 1982) in its enhanced form, E3PC (Keidar and Dolev, "Increasing the
 * Resilience of Atomic Commit, at No Additional Cost", PODS 1995). The decision true is commit.
 */
public final class ThreePhaseCommitDraft extends CoordinatedProcess<Boolean, Boolean> {
    enum State { WAIT, PRE_COMMIT, PRE_ABORT }

    record Status(boolean yes, State state, int lastAttempt) {}

    boolean yes;
    State state = State.WAIT;
    int lastAttempt = -1;
    State attempt = State.WAIT;
    boolean confirmed;

    @Override
    protected void init(Boolean input) {
        yes = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Prepare(), new Acknowledge(), new Finish());
    }

    final class Collect extends ToCoordinator<Status> {
        @Override
        public void send(Outbox<Status> out) {
            out.send(coord(), new Status(yes, state, lastAttempt));
        }

        @Override
        public boolean enough(Mailbox<Status> in) {
            return !id().equals(coord()) || in.isComplete();
        }

        @Override
        public void update(Mailbox<Status> in) {
            if (!yes) {
                decide(false);
            }
            attempt = State.WAIT;
            if (!in.isMajority()) {
                return;
            }
            Status latest = in.maxBy(Status::lastAttempt);
            attempt = switch (latest.state()) {
                case PRE_COMMIT -> State.PRE_COMMIT;
                case PRE_ABORT -> State.PRE_ABORT;
                case WAIT -> in.count(Status::yes) == n() ? State.PRE_COMMIT : State.PRE_ABORT;
            };
        }
    }

    final class Prepare extends FromCoordinator<State> {
        @Override
        public void send(Outbox<State> out) {
            if (attempt != State.WAIT) {
                out.broadcast(attempt);
            }
        }

        @Override
        public void update(Mailbox<State> in) {
            if (in.has(coord())) {
                state = in.from(coord());
                lastAttempt = phase();
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (lastAttempt == phase()) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            confirmed = in.isMajority();
        }
    }

    final class Finish extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (confirmed) {
                out.broadcast(attempt == State.PRE_COMMIT);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            confirmed = false;
        }
    }

    static final class Claims implements Specification<ThreePhaseCommitDraft> {
        @Override
        public void specify(Spec<ThreePhaseCommitDraft> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("commit needs every vote", g -> g.forAll(p -> !p.decided(true) || g.forAll(q -> q.yes)));
        }
    }
}
