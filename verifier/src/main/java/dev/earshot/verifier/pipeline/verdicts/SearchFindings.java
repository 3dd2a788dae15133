package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import java.util.List;
import java.util.function.Supplier;

/**
 * All that the verdicts know of the search.
 *
 * @param decisions of each obligation of the problem
 * @param runs has the executed runs that break claims; it waits for the first exploration, which may still be going on
 * @param leftOut the refuted claims that the problem does not have, so that no proof rests on them
 * @param <P> the processes
 */
public record SearchFindings<P extends RoundProcess<?, ?>>(
        ProofProblem<P> problem,
        ObligationDecisions decisions,
        Supplier<RunSearches<P>> runs,
        List<ClaimReport> leftOut) {
    /** @throws AssertionError if a claim is left out with another verdict, which would bypass the derivation */
    public SearchFindings {
        for (ClaimReport claim : leftOut) {
            if (!(claim.verdict() instanceof Verdict.Refuted)) {
                throw new AssertionError("claim \"" + claim.name() + "\" is left out, but no run breaks it");
            }
        }
    }
}
