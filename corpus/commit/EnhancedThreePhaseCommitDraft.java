import dev.earshot.specs.*;
import java.util.List;

/** E3PC (Keidar and Dolev, "Increasing the Resilience of Atomic Commit, at No Additional Cost", PODS 1995). */
public final class EnhancedThreePhaseCommitDraft extends CoordinatedProcess<Boolean, Boolean> {
    enum State { WAIT, PRE_COMMIT, PRE_ABORT }

    record Report(boolean vote, State state, int lastAttempt) {}

    boolean vote;
    State state = State.WAIT;
    int lastAttempt = -1;
    State attempt;
    boolean confirmed;

    @Override
    protected void init(Boolean input) {
        vote = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Prepare(), new Ack(), new Announce());
    }

    final class Collect extends ToCoordinator<Report> {
        @Override
        public void send(Outbox<Report> out) {
            out.send(coord(), new Report(vote, state, lastAttempt));
        }

        @Override
        public void update(Mailbox<Report> in) {
            attempt = null;
            confirmed = false;
            if (!id().equals(coord()) || !in.isMajority()) {
                return;
            }
            Report latest = in.maxBy(Report::lastAttempt);
            if (latest.state() != State.WAIT) {
                attempt = latest.state();
            } else if (in.isComplete() && in.forAll(Report::vote)) {
                attempt = State.PRE_COMMIT;
            } else {
                attempt = State.PRE_ABORT;
            }
        }

        @Override
        public boolean enough(Mailbox<Report> in) {
            return !id().equals(coord()) || in.isComplete();
        }
    }

    final class Prepare extends FromCoordinator<State> {
        @Override
        public void send(Outbox<State> out) {
            if (attempt != null) {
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

    final class Ack extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (lastAttempt == phase()) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            confirmed = attempt != null && in.isMajority();
        }
    }

    final class Announce extends FromCoordinator<Boolean> {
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
        }
    }

    static final class Claims implements Specification<EnhancedThreePhaseCommitDraft> {
        @Override
        public void specify(Spec<EnhancedThreePhaseCommitDraft> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("commit only if all voted yes", g -> g.none(p -> p.decided(true)) || g.forAll(q -> q.vote));
        }
    }
}
