package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.pipeline.proof.ObligationDecision;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reports the progress on one problem. A task may run again, but each result is reported once. */
final class ProblemProgress {
    private final ProofProblem<?> problem;
    private final VerificationServices services;

    /** The refuted claims and decided obligations that were reported. */
    private final Set<Object> reported = ConcurrentHashMap.newKeySet();

    private boolean hasToldAll;

    ProblemProgress(ProofProblem<?> problem, VerificationServices services) {
        this.problem = problem;
        this.services = services;
    }

    /** A prover for the obligations that reports each decision. */
    ObligationProver prover() {
        return new ObligationProver(problem, services, problem.obligations(), this::tell);
    }

    /** The same for the obligations of these claims alone. */
    ObligationProver proverOf(Set<String> claims) {
        List<ProofObligation> own = problem.obligations().stream()
                .filter(each -> claims.contains(each.claim()))
                .toList();
        return new ObligationProver(problem, services, own, this::tell);
    }

    /** Reports that a run breaks the claim. */
    void tellRefuted(String claim, Trace run) {
        if (reported.add(claim)) {
            services.progress().refuted(claim, run);
        }
    }

    private void tell(ProofObligation obligation, ObligationReport report) {
        if (reported.add(obligation)) {
            services.progress().decided(obligation.claim(), report);
        }
    }

    /** Reports that all obligations are decided. */
    void tellAll(ObligationDecisions decisions) {
        if (decisions.areProofsTried() && !services.scheduler().isCancelled() && !hasToldAll) {
            hasToldAll = true;
            Map<ProofObligation, ObligationDecision> decided = decisions.byObligation();
            decided.forEach((obligation, decision) -> tell(obligation, decision.report()));
            services.progress()
                    .allDecided(decided.values().stream()
                            .map(ObligationDecision::report)
                            .toList());
        }
    }
}
