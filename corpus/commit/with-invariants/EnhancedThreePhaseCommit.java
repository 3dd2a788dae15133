package hinted;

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

/**
 * E3PC: three-phase commit in which a connected quorum never blocks, thanks to Last_Elected and Last_Attempt.
 *
 * <p>Source: I. Keidar, D. Dolev, "Increasing the resilience of atomic commit, at no additional cost", PODS 1995.
 *
 * <p>Left out: general quorum systems (a quorum is a majority), stable storage, and the election (the first coordinator
 * is p0, and those of the recoveries rotate). The decisions of a recovery reach the others in the round Outcome.
 */
public final class EnhancedThreePhaseCommit extends CoordinatedProcess<Boolean, Boolean> {
    enum State { WAIT, PRE_COMMIT, PRE_ABORT, COMMITTED, ABORTED }

    record Attempt(int number, boolean commit, Pid coordinator) {}

    record Status(State state, int lastElected, int lastAttempt) {}

    boolean yes;
    State state = State.WAIT;
    int lastElected = 1;
    int lastAttempt;
    int maxElected;
    Attempt attempt;
    Pid ackTo;
    boolean joined;

    @Override
    protected void init(Boolean input) {
        yes = input;
    }

    private void finish(boolean commit) {
        state = commit ? State.COMMITTED : State.ABORTED;
        decide(commit);
    }

    private void learn(Mailbox<Status> in) {
        if (in.exists(m -> m.state() == State.ABORTED)) {
            finish(false);
        } else if (in.exists(m -> m.state() == State.COMMITTED)) {
            finish(true);
        }
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Vote());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new PreDecide(), new Acknowledge(), new Outcome(), new Elect(), new Report());
    }

    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.send(Pid.of(0), yes);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (!yes || in.exists(v -> !v)) {
                finish(false);
            } else if (id().index() == 0 && in.size() == n()) {
                attempt = new Attempt(1, true, id());
            }
        }
    }

    final class PreDecide extends Round<Attempt> {
        @Override
        public void send(Outbox<Attempt> out) {
            if (attempt != null) {
                out.broadcast(attempt);
            }
        }

        @Override
        public void update(Mailbox<Attempt> in) {
            ackTo = null;
            if (!decided() && in.exists(m -> m.number() == lastElected)) {
                Attempt a = in.any(m -> m.number() == lastElected);
                state = a.commit() ? State.PRE_COMMIT : State.PRE_ABORT;
                lastAttempt = lastElected;
                ackTo = a.coordinator();
            }
        }
    }

    final class Acknowledge extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ackTo != null) {
                out.send(ackTo, lastAttempt);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (attempt != null && 2 * in.countOf(attempt.number()) > n()) {
                finish(attempt.commit());
            }
            attempt = null;
        }
    }

    final class Outcome extends Round<Status> {
        @Override
        public void send(Outbox<Status> out) {
            out.broadcast(new Status(state, lastElected, lastAttempt));
        }

        @Override
        public void update(Mailbox<Status> in) {
            learn(in);
            maxElected = lastElected;
            if (!in.isEmpty()) {
                maxElected = Math.max(maxElected, in.maxBy(Status::lastElected).lastElected());
            }
        }
    }

    final class Elect extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord()) && !decided()) {
                out.broadcast(maxElected + 1);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            joined = in.has(coord()) && in.from(coord()) > lastElected;
            if (joined) {
                lastElected = in.from(coord());
            }
        }
    }

    final class Report extends ToCoordinator<Status> {
        @Override
        public void send(Outbox<Status> out) {
            if (joined) {
                out.send(coord(), new Status(state, lastElected, lastAttempt));
            }
        }

        @Override
        public void update(Mailbox<Status> in) {
            learn(in);
            if (!decided() && in.isMajority()) {
                int maxAttempt = in.maxBy(Status::lastAttempt).lastAttempt();
                boolean committable = in.forAll(m -> m.lastAttempt() != maxAttempt || m.state() == State.PRE_COMMIT);
                attempt = new Attempt(maxElected + 1, committable, id());
            }
        }
    }

    static final class Claims implements Specification<EnhancedThreePhaseCommit> {
        @Override
        public void specify(Spec<EnhancedThreePhaseCommit> spec) {
            spec.property("AC1 uniform agreement", Consensus.agreement());
            spec.step("AC2 irrevocability", Consensus.irrevocability());
            spec.property("AC3 validity", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.yes));
            spec.reachable("a commit", g -> g.exists(p -> p.decided(true)));
            spec.termination("all decide")
                    .then()
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.complete())
                    .then("all have decided", Consensus.allDecided());

            // the key lemmas of the proof
            spec.invariant("after a decision, all later attempts go the same way", g -> g.forAll(p -> !p.decided()
                            || (p.decided(false) && g.exists(q -> !q.yes))
                            || 2 * g.count(q -> q.lastAttempt > 0
                                    && g.forAll(r -> r.lastAttempt < q.lastAttempt || p.decided(favoursCommit(r)))) > g.n()))
                    .after(Report.class);
            spec.invariant("an attempt was elected by a quorum, and goes one way", g -> g.forAll(p -> p.lastAttempt <= p.lastElected
                            && 2 * g.count(q -> q.lastElected >= p.lastAttempt) > g.n()
                            && g.forAll(q -> p.decided() || q.decided() || p.lastAttempt != q.lastAttempt || p.state == q.state)))
                    .after(Report.class);
            spec.allowTelling("an attempt was elected by a quorum, and goes one way");
        }

        static boolean favoursCommit(EnhancedThreePhaseCommit p) {
            return p.state == State.PRE_COMMIT || p.state == State.COMMITTED;
        }
    }
}
