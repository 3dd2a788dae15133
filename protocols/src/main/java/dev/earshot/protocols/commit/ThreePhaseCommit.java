package dev.earshot.protocols.commit;

import dev.earshot.protocols.commit.TwoPhaseCommit.Outcome;
import dev.earshot.protocols.commit.TwoPhaseCommit.Vote;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Two-phase commit that does not block: nobody commits before all are prepared to, so that the next coordinator can tell
 * from those that are left what a failed one may have done.
 *
 * <p>Safe only while rounds are synchronous: who has crashed, that is, was not heard of by all in some round, is never
 * heard of again, and at most f &lt; n crash. All decide in the first phase whose coordinator does not crash.
 *
 * <p>Source: D. Skeen, "Nonblocking commit protocols", SIGMOD 1981; P. Bernstein, V. Hadzilacos, N. Goodman, "Concurrency
 * control and recovery in database systems", 1987, section 7.5. Every phase after the first is the termination protocol.
 * There are no acknowledgements, since a coordinator that goes on was heard by all.
 */
public final class ThreePhaseCommit extends CoordinatedProcess<Vote, Outcome> {
    /** How far a process is. */
    enum Stage {
        NO,
        YES,
        PREPARED
    }

    @Parameter("how many processes may crash, 0 <= f < n")
    final int f;

    Stage stage;
    Optional<Outcome> plan = Optional.empty();

    /** Tolerates f crashes. */
    public ThreePhaseCommit(int f) {
        this.f = f;
    }

    @Override
    protected void init(Vote input) {
        stage = input == Vote.YES ? Stage.YES : Stage.NO;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Prepare(), new Commit());
    }

    /** The coordinator plans to commit if one is prepared, or all n vote yes, and else to abort. */
    final class Collect extends Round<Stage> {
        @Override
        public void send(Outbox<Stage> out) {
            out.send(coord(), stage);
        }

        @Override
        public void update(Mailbox<Stage> in) {
            if (id() == coord()) {
                boolean commit = in.exists(each -> each == Stage.PREPARED) || in.countOf(Stage.YES) == n();
                plan = Optional.of(commit ? Outcome.COMMIT : Outcome.ABORT);
            }
        }
    }

    /** Who hears that the plan is to commit is prepared; who hears that it is to abort does. */
    final class Prepare extends Round<Outcome> {
        @Override
        public void send(Outbox<Outcome> out) {
            if (plan.isPresent()) {
                out.broadcast(plan.get());
            }
        }

        @Override
        public void update(Mailbox<Outcome> in) {
            if (!in.has(coord())) {
                return;
            }
            if (in.from(coord()) == Outcome.COMMIT) {
                stage = Stage.PREPARED;
            } else {
                decide(Outcome.ABORT);
            }
        }
    }

    /** A coordinator that is still heard was heard by all, so all are prepared, and who hears it commits. */
    final class Commit extends Round<Outcome> {
        @Override
        public void send(Outbox<Outcome> out) {
            if (plan.isPresent()) {
                out.broadcast(plan.get());
            }
        }

        @Override
        public void update(Mailbox<Outcome> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            plan = Optional.empty();
        }
    }

    static final class Claims implements Specification<ThreePhaseCommit> {
        @Override
        public void specify(Spec<ThreePhaseCommit> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.invariant("at most f have crashed", g -> g.forAll(p -> g.count(q -> !g.alive(q)) <= p.f));
            spec.invariant(
                    "a no stays",
                    (init, now) -> now.forAll(p -> (p.stage == Stage.NO) == (init.at(p).stage == Stage.NO)));
            spec.invariant(
                    "all are prepared before one commits",
                    g -> g.none(p -> p.decided(Outcome.COMMIT)) || g.forAll(p -> p.stage == Stage.PREPARED));
            spec.invariant(
                    "nobody alive is prepared once one has aborted",
                    g -> g.none(p -> p.decided(Outcome.ABORT)) || g.none(p -> g.alive(p) && p.stage == Stage.PREPARED));
            spec.invariant(
                    "one is prepared only if all vote yes",
                    g -> g.none(p -> p.stage == Stage.PREPARED) || g.none(p -> p.stage == Stage.NO));
            spec.invariant(
                    "only the coordinator has a plan", g -> g.forAll(p -> p.plan.isEmpty() || p.id() == p.coord()));
            spec.invariant(
                    "who plans to commit knows that all vote yes and nobody has aborted",
                    g -> g.none(p -> p.plan.equals(Optional.of(Outcome.COMMIT)))
                            || g.none(p -> p.stage == Stage.NO || p.decided(Outcome.ABORT)));
            spec.invariant(
                    "who plans to abort has heard of all alive that they are not prepared",
                    g -> g.none(p -> p.plan.equals(Optional.of(Outcome.ABORT)))
                            || g.none(p -> g.alive(p) && p.stage == Stage.PREPARED)
                                    && g.exists(p -> p.stage == Stage.NO || !g.alive(p)));
            spec.invariant(
                            "a coordinator that is still heard has prepared all",
                            g -> g.forAll(p -> !g.alive(p)
                                    || !p.plan.equals(Optional.of(Outcome.COMMIT))
                                    || g.forAll(q -> q.stage == Stage.PREPARED)))
                    .after(Prepare.class);
            spec.invariant(
                    "abort validity",
                    g -> g.none(p -> p.decided(Outcome.ABORT)) || g.exists(p -> p.stage == Stage.NO || !g.alive(p)));
            spec.property(
                    "commit validity",
                    (init, now) -> now.none(p -> p.decided(Outcome.COMMIT)) || init.forAll(p -> p.stage == Stage.YES));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "one commits before another",
                    g -> g.exists(p -> p.decided(Outcome.COMMIT)) && g.exists(p -> !p.decided()));
            spec.reachable(
                    "one aborts before another",
                    g -> g.exists(p -> p.decided(Outcome.ABORT)) && g.exists(p -> !p.decided()));
            spec.termination("all decide in a phase whose coordinator does not crash")
                    .from("the coordinator has not crashed", g -> g.forAll(p -> g.alive(g.at(p.coord()))))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("it has a plan", ThreePhaseCommit::plans)
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("it still has", ThreePhaseCommit::plans)
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
            spec.allowTelling("who plans to commit knows that all vote yes and nobody has aborted");
        }
    }

    private static boolean plans(Global<ThreePhaseCommit> g) {
        return g.forAll(p -> g.alive(g.at(p.coord())) && g.at(p.coord()).plan.isPresent());
    }
}
