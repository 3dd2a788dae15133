package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What the proofs and the searches for runs have found, as the cross-checks see it.
 *
 * @param problem the system that the obligations are of
 * @param claims those that are proved if no check contradicts
 * @param provedIfTold the names of those that are proved of told results too, in the order stated
 * @param brokenByRun by claim, a run that a search has found against it
 * @param excludesRuns whether the proofs say that no run breaks the claim of this name
 * @param certificates the proofs for a second solver; empty if none is to be asked in this verification
 */
public record ProofsToCheck(
        ProofProblem<?> problem,
        ObligationDecisions decisions,
        ProvedClaims claims,
        List<String> provedIfTold,
        Map<String, Trace> brokenByRun,
        Predicate<String> excludesRuns,
        Optional<Map<ProofObligation, Certificate>> certificates) {}
