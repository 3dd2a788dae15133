package dev.earshot.verifier.explore;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.GuidedRuns;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Goal;
import dev.earshot.verifier.explore.question.Setup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a shortest way to continue a run so that it meets a goal. The added rounds satisfy the assumptions; the given
 * ones need not. Coins, lies and the coordinators of later phases are chosen by the search.
 */
@NullMarked
public final class Continuations {
    private static final long STATES = 200_000;
    private static final long STEPS = 1_000_000;
    private static final long MEMORY = 1L << 28;
    private static final int LARGEST_OF_OPTIONS = 30;

    private Continuations() {}

    /** The default options for a run of n processes: one thread, and a budget that ends a search within seconds. */
    public static ExplorationOptions options(int n) {
        return ExplorationOptions.of(Math.min(n, LARGEST_OF_OPTIONS))
                .withThreads(1)
                .withBudget(new ExplorationOptions.Budget(STATES, MEMORY, Optional.empty(), STEPS));
    }

    /** Searches with the default options. */
    public static Continuation find(Protocol<?> protocol, Schedule run, Goal goal) {
        return find(protocol, run, goal, options(run.n()));
    }

    /**
     * Explores breadth-first from the end of the run. If the budget does not suffice, random runs are tried as well.
     *
     * @param run may start from any state, and end in any round of a phase
     * @param options their rounds bound the added rounds; their n and their claims are not used
     * @throws IllegalArgumentException if the goal or the options name an unknown claim or assumption, or the run
     *     breaks a constraint or ends in an exception
     * @throws dev.earshot.specs.ProtocolException if the code of the claim, of an assumption or of {@code init} throws
     */
    public static Continuation find(Protocol<?> protocol, Schedule run, Goal goal, ExplorationOptions options) {
        return search(protocol, run, goal, options);
    }

    private static <P extends RoundProcess<?, ?>> Continuation search(
            Protocol<P> protocol, Schedule given, Goal goal, ExplorationOptions options) {
        Schedule run = given.unobserved();
        GoalAsClaim<P> target = GoalAsClaim.of(protocol, goal);
        List<Assumption<P>> assumptions = Setup.assumptions(target.protocol(), options);
        protocol.brokenConstraint(run.n(), run.coordination()).ifPresent(broken -> {
            throw new IllegalArgumentException(protocol.name() + " cannot run as given: it requires " + broken);
        });
        Optional<Trace> broken = target.reaches() ? Optional.empty() : target.brokenBy(run);
        if (broken.isPresent()) {
            return new Continuation.Found(broken.get(), 0, true);
        }
        ContinuationStart end = ContinuationStart.of(
                protocol, run, options.coordination() == ExplorationOptions.Coordination.TAKING_TURNS);
        if (target.reaches() && target.brokenBy(end.root()).isPresent()) {
            return new Continuation.Found(Trace.execute(protocol, run, ""), 0, true);
        }
        if (run.n() > GuidedRuns.LARGEST_N) {
            return new Continuation.Undecided("a search takes at most " + GuidedRuns.LARGEST_N + " processes", 0, 0);
        }
        ExploredContinuation explored = explored(target, end.root(), options);
        if (explored.impossible() == ExploredContinuation.EVER) {
            return new Continuation.None(OptionalInt.empty());
        }
        SampledContinuation<P> sampled = new SampledContinuation<>(target, assumptions, options);
        return explored.runs().stream()
                .flatMap(later -> sampled.executed(later).stream())
                .findFirst()
                .or(() -> sampled.from(end.root(), explored.impossible()))
                .map(end::then)
                .flatMap(whole ->
                        target.reaches() ? Optional.of(Trace.execute(protocol, whole, "")) : target.brokenBy(whole))
                .map(trace -> found(trace, run, explored))
                .orElseGet(() -> notFound(explored, options));
    }

    private static <P extends RoundProcess<?, ?>> ExploredContinuation explored(
            GoalAsClaim<P> target, Schedule root, ExplorationOptions options) {
        if (target.isTermination()) {
            return ExploredContinuation.skipped("runs against a termination are only sampled");
        }
        if (root.n() > ExploredContinuation.LARGEST_N) {
            return ExploredContinuation.skipped(
                    "runs of more than " + ExploredContinuation.LARGEST_N + " processes are only sampled");
        }
        return ExploredContinuation.of(Setup.from(root, target.protocol(), target.claim(), options));
    }

    private static Continuation found(Trace trace, Schedule run, ExploredContinuation explored) {
        int added = Math.max(0, trace.schedule().rounds().size() - run.rounds().size());
        return new Continuation.Found(trace, added, added <= explored.impossible() + 1);
    }

    private static Continuation notFound(ExploredContinuation explored, ExplorationOptions options) {
        if (explored.cut().isEmpty()) {
            return new Continuation.None(OptionalInt.of(explored.impossible()));
        }
        String why = options.cancelled().getAsBoolean()
                ? "cancelled"
                : explored.cut().get();
        return new Continuation.Undecided(why, explored.impossible(), explored.states());
    }
}
