package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.ProtocolException;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.runs.RunSearchFindings.Quality;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Bounds;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Budget;
import dev.earshot.verifier.pipeline.runs.RunSearchQuery.Goal;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.refute.SampledRuns.Stage;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a claim that throws in a run is all that the searches have to say. No invariant can prove such a claim.
 * But its error also ends the search for the other claims, and it may only be the symptom of a wrong algorithm. So a run
 * that breaks a claim, or in which the algorithm throws, counts for more than the error.
 */
@NullMarked
final class ClaimErrors {
    /** The largest group that is explored here, unless the constraints allow only larger ones. */
    private static final int FEW = 3;

    private final RunSearchEngines<?> engines;
    private final RunSearchLimits limits;
    private final OpenClaims claims;

    ClaimErrors(RunSearchEngines<?> engines, RunSearchLimits limits, OpenClaims claims) {
        this.engines = engines;
        this.limits = limits;
        this.claims = claims;
    }

    /** The first error of a claim in a run, unless some run refutes a claim. */
    Optional<ProtocolException> unexplained() {
        RunSearchFindings findings = engines.findings;
        if (findings.isRefuted()) {
            return Optional.empty();
        }
        evaluateReachabilityClaims();
        if (findings.takeSuspicion() && findings.claimError().isEmpty()) {
            sampleForError();
        }
        if (findings.claimError().isPresent()) {
            searchEachClaimAlone();
        }
        return findings.claimError().filter(any -> !findings.isRefuted());
    }

    /** The searches for refutations leave these claims out. */
    private void evaluateReachabilityClaims() {
        if (claims.suspect(each -> each.kind() == ProofObligation.Kind.DEFINED).isPresent()) {
            for (String name : claims.named(claim -> claim.kind() == GuidedClaim.Kind.REACHABLE && mayThrow(claim))) {
                engines.explicit.search(inSmallGroups(Goal.REACH, name), (claim, run) -> {});
            }
        }
    }

    private static boolean mayThrow(GuidedClaim claim) {
        return claim.at().stream().anyMatch(at -> !at.defined().isEmpty());
    }

    /** Executes runs in the groups that are explored. The engine records the error. */
    private void sampleForError() {
        Set<String> all = new LinkedHashSet<>(claims.named(any -> true));
        limits.system().terminations().forEach(chain -> all.add(chain.name()));
        Bounds groups = limits.groups(1, RunSearchLimits.LARGEST_EXPLORED);
        engines.sampling.search(
                new RunSearchQuery(Goal.BREAK, all, groups, Budget.of(Stage.BRIEF.effort())), (claim, run) -> {});
    }

    private void searchEachClaimAlone() {
        for (String name : claims.open(any -> true)) {
            engines.search(
                    "runs/first-exploration", engines.explicit, inSmallGroups(Goal.BREAK, name), Quality.MINIMAL);
        }
        if (!engines.findings.isRefuted()) {
            RunSearchQuery throwing = new RunSearchQuery(
                    Goal.BREAK, Set.of(Obligations.DEFINEDNESS), Bounds.NONE, Budget.of(Stage.BRIEF.effort()));
            engines.search("runs/brief-sample", engines.sampling, throwing, Quality.ANY);
        }
    }

    private RunSearchQuery inSmallGroups(Goal goal, String claim) {
        int largest = Math.min(Math.max(FEW, limits.least()), RunSearchLimits.LARGEST_EXPLORED);
        return new RunSearchQuery(goal, Set.of(claim), limits.groups(1, largest), limits.firstStates());
    }
}
