package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.Map;

/**
 * Sets the proofs against the runs that the searches have found. The first exploration runs in every
 * verification, also where all of them succeed.
 */
final class SearchedRunCrossCheck implements CrossCheck {
    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        for (Map.Entry<String, Trace> broken : proofs.brokenByRun().entrySet()) {
            if (proofs.excludesRuns().test(broken.getKey())) {
                Trace run = broken.getValue();
                Protocol<?> instance = proofs.problem()
                        .instances()
                        .loader()
                        .load(run.schedule().parameters());
                return new CheckResult.Contradicted(new Disagreement(instance, broken.getKey(), run));
            }
        }
        return new CheckResult.Passed(ReportNotes.NONE);
    }
}
