package copied;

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
 * Atomic commitment by one coordinator: it commits if it hears a yes from every process and aborts otherwise, and all
 * follow it.
 *
 * <p>Safe under any heard-of sets. It blocks: who does not hear the outcome stays undecided, for ever if the
 * coordinator has crashed. All commit if all vote yes, the coordinator hears all, and all hear the coordinator.
 *
 * <p>Source: J. Gray, "Notes on data base operating systems", 1978; P. Bernstein, V. Hadzilacos, N. Goodman,
 * "Concurrency control and recovery in database systems", 1987, section 7.4. The request for votes is the start of the
 * run. The coordinator is the same in every phase, decides in the first, and announces its decision again in each.
 */
public final class TwoPhaseCommit extends CoordinatedProcess<TwoPhaseCommit.Vote, TwoPhaseCommit.Outcome> {
    /** What a process is ready to do. */
    public enum Vote {
        NO,
        YES
    }

    /** What all that learn the outcome do. */
    public enum Outcome {
        ABORT,
        COMMIT
    }

    Vote vote;

    /** The same in every phase. */
    @Override
    public Pid coord() {
        return rotating(0);
    }

    @Override
    protected void init(Vote input) {
        vote = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Announce());
    }

    /** All tell the coordinator their votes; it decides on the first collection, once and for all. */
    final class Collect extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.send(coord(), vote);
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (id() == coord() && !decided()) {
                decide(in.countOf(Vote.YES) == n() ? Outcome.COMMIT : Outcome.ABORT);
            }
        }

        @Override
        public boolean enough(Mailbox<Vote> in) {
            return id() != coord() || decided() || in.isComplete() || in.exists(v -> v == Vote.NO);
        }
    }

    /** The coordinator announces its decision; who hears it follows. */
    final class Announce extends FromCoordinator<Outcome> {
        @Override
        public void send(Outbox<Outcome> out) {
            if (id() == coord()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<Outcome> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
        }
    }

    static final class Claims implements Specification<TwoPhaseCommit> {
        @Override
        public void specify(Spec<TwoPhaseCommit> spec) {
            spec.invariant("votes stay as they were given", (init, now) -> now.forAll(p -> init.at(p).vote == p.vote));
            spec.invariant(
                            "the coordinator has decided",
                            g -> g.forAll(p -> g.at(p.coord()).decided()))
                    .after(Collect.class);
            spec.invariant(
                    "a decision is the coordinator's",
                    g -> g.forAll(p -> !p.decided() || g.at(p.coord()).decided(p.decision())));
            spec.invariant(
                    "commit validity",
                    (init, now) -> now.none(p -> p.decided(Outcome.COMMIT)) || init.forAll(q -> q.vote == Vote.YES));
            spec.invariant(
                    "abort validity",
                    (init, now) -> now.none(p -> p.decided(Outcome.ABORT))
                            || init.exists(q -> q.vote == Vote.NO)
                            || now.exists(q -> !now.alive(q)));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "one commits before another",
                    g -> g.exists(p -> p.decided(Outcome.COMMIT)) && g.exists(p -> !p.decided()));
            spec.reachable("one aborts", g -> g.exists(p -> p.decided(Outcome.ABORT)));
            spec.termination("all commit where all vote yes and nothing is lost")
                    .from("all vote yes, nobody has decided", g -> g.forAll(p -> p.vote == Vote.YES && !p.decided()))
                    .when("the coordinator hears of all", g -> g.forAll(p -> g.heardCount(g.at(p.coord())) == g.n()))
                    .then(
                            "the coordinator commits",
                            g -> g.forAll(p -> g.at(p.coord()).decided(Outcome.COMMIT)))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have committed", g -> g.forAll(p -> p.decided(Outcome.COMMIT)));
        }
    }
}
