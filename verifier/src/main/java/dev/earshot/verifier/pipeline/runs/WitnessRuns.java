package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.runs.RunSearchFindings.Quality;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Bounds;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Budget;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Goal;
import dev.earshot.verifier.refute.SampledRuns.Stage;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.Optional;
import java.util.Set;

/** Searches runs that show a state to be reachable. For one thread at a time. */
public final class WitnessRuns {
    private final RunSearchEngines<?> engines;
    private final RunSearchLimits limits;

    WitnessRuns(RunSearchEngines<?> engines, RunSearchLimits limits) {
        this.engines = engines;
        this.limits = limits;
    }

    /**
     * A run that satisfies a reachability claim. A long run is a large formula, so the explorer comes before the solver.
     *
     * @param isThorough whether the costly searches follow the cheap ones
     */
    public Optional<Trace> reaching(GuidedClaim claim, boolean isThorough) {
        String name = claim.name();
        int few = Math.min(limits.least() + 2, RunSearchLimits.LARGEST_EXPLORED);
        Optional<Trace> cheap = explored(
                        "exploration", name, few, Budget.of(limits.options().states()))
                .or(() -> sampled(name, Stage.BRIEF));
        if (!isThorough) {
            return cheap;
        }
        return cheap.or(() -> sampled(name, Stage.THOROUGH))
                .or(() -> solved(Goal.REACH, name))
                .or(() -> explored("deep-exploration", name, RunSearchLimits.LARGEST_EXPLORED, limits.deepStates()));
    }

    /** A run to a state from which the good rounds start. */
    public Optional<Trace> starting(GoodRoundChain chain) {
        return solved(Goal.START, chain.name());
    }

    /** A run that satisfies the enforced condition and violates the assumption. */
    public Optional<Trace> unenforced(GuidedClaim assumption) {
        return solved(Goal.ESCAPE, assumption.name());
    }

    private Optional<Trace> explored(String name, String claim, int largest, Budget states) {
        return search(
                name,
                engines.explicit,
                new RunSearchQuery(Goal.REACH, Set.of(claim), limits.groups(1, largest), states));
    }

    private Optional<Trace> sampled(String claim, Stage stage) {
        RunSearchQuery query = new RunSearchQuery(Goal.REACH, Set.of(claim), Bounds.NONE, Budget.of(stage.effort()));
        return limits.affordsSampling()
                ? search(Attempt.word(stage) + "-sample", engines.sampling, query)
                : Optional.empty();
    }

    private Optional<Trace> solved(Goal goal, String claim) {
        Budget effort = RunSearchLimits.effort(limits.options().runningInAll());
        return search(
                "bounded",
                engines.bounded,
                new RunSearchQuery(goal, Set.of(claim), limits.solved(1, Integer.MAX_VALUE), effort));
    }

    private Optional<Trace> search(String name, RunSearchEngine engine, RunSearchQuery query) {
        engines.search(Attempt.word(query.goal()) + "/" + name, engine, query, Quality.WITNESS);
        return engines.findings.witness(query.claim());
    }
}
