package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.crosscheck.ProvedClaims;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.BranchReachabilityNotes;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The verdicts as the proofs and the runs give them, before the cross-checks have ended. They reach a report only through
 * the {@link ProofGate}.
 *
 * @param proved what the cross-checks are to try
 * @param provedIfTold the names of the claims that are proved of told results too
 * @param openIfTold the goals for inference: the proved claims that may hold of told results too, as they read then
 * @param excludesRuns whether the proofs say that no run breaks the claim of this name
 * @param unexamined the claims that wait until a refuted one is mended
 * @param notes on told results
 */
record ProvisionalVerdicts(
        List<ClaimReport> claims,
        ProvedClaims proved,
        List<String> provedIfTold,
        List<GuidedClaim> openIfTold,
        Predicate<String> excludesRuns,
        Set<String> unexamined,
        ReportNotes notes,
        PendingRemarks remarks) {
    /** Derives the verdicts, and starts each cross-check as soon as it is known what that has to try. */
    static <P extends RoundProcess<?, ?>> ProvisionalVerdicts of(
            ProofAttempt<P> attempt, CrossCheckRunner checks, Predicate<ClaimReport> isReported) {
        SystemProofs<P> proofs = attempt.proofs();
        ObligationContext<P> context = proofs.context();
        ObligationDecisions decisions = proofs.decisions();

        checks.startOnObligations(context);
        ProvedClaims.all(context.system, decisions).ifPresent(all -> checks.startOnProofs(context, all));
        WitnessSearches<P> witnesses = new WitnessSearches<>(proofs);
        Optional<BranchReachabilityNotes> branches = branchNotes(proofs);

        RunSearches<P> runs = attempt.runs();
        Map<String, Trace> executions = new LinkedHashMap<>(runs.broken());
        executions.putAll(unenforcedAssumptions(proofs, runs));
        executions.putAll(witnesses.reached());
        VerdictDerivation derivation = new VerdictDerivation(
                context, decisions, executions, witnesses.unreachedStarts(), proofs.isAllProved());
        List<ClaimReport> all = derivation.claims();
        List<ClaimReport> claims = all.stream().filter(isReported).toList();
        ProvedClaims proved = ProvedClaims.of(context.system, decisions, all);
        checks.startOnProofs(context, proved);
        UnexaminedClaims unexamined = UnexaminedClaims.of(claims, context, decisions, runs);
        Predicate<ClaimReport> isAdvised =
                claim -> !unexamined.has(claim) && runs.withUnscheduled(claim).equals(claim);
        return new ProvisionalVerdicts(
                claims.stream()
                        .map(runs::withUnscheduled)
                        .map(unexamined::reported)
                        .toList(),
                proved,
                List.of(),
                List.of(),
                derivation::excludesRunsAgainst,
                unexamined.names(),
                ReportNotes.NONE,
                new PendingRemarks(attempt, claims, isAdvised, branches));
    }

    /** A copy with other verdicts and more notes. The cross-checks still try all that is proved of lock-step runs. */
    ProvisionalVerdicts with(List<ClaimReport> others, ReportNotes more) {
        return new ProvisionalVerdicts(
                others, proved, provedIfTold, openIfTold, excludesRuns, unexamined, notes.and(more), remarks);
    }

    /** A copy with other verdicts, among which the claims of these names wait until a refuted one is mended. */
    ProvisionalVerdicts with(List<ClaimReport> others, Set<String> waiting) {
        return new ProvisionalVerdicts(
                others, proved, provedIfTold, openIfTold, excludesRuns, Set.copyOf(waiting), notes, remarks);
    }

    /** A copy in which the claims of these names are proved of told results, and these goals are open. */
    ProvisionalVerdicts withToldResults(List<String> names, List<GuidedClaim> open) {
        return new ProvisionalVerdicts(claims, proved, names, open, excludesRuns, unexamined, notes, remarks);
    }

    /** Queues the search for branches that cannot be taken. Those of a sequence are told with its parts. */
    private static Optional<BranchReachabilityNotes> branchNotes(SystemProofs<?> proofs) {
        ObligationContext<?> context = proofs.context();
        boolean isWanted = context.system.settled().isEmpty()
                && proofs.isAllProved()
                && !context.obligations.isEmpty()
                && !context.options.quick();
        return isWanted
                ? Optional.of(new BranchReachabilityNotes(
                        context.session, context.options.proving(), context.results, context.scheduler))
                : Optional.empty();
    }

    /** By assumption that the enforced condition is not proved to imply, a run that shows that it does not. */
    private static Map<String, Trace> unenforcedAssumptions(SystemProofs<?> proofs, RunSearches<?> runs) {
        Set<String> unproved = proofs.decisions().failed(proofs.context().options).keySet().stream()
                .filter(obligation -> obligation.kind() == ProofObligation.Kind.ENFORCED)
                .map(ProofObligation::claim)
                .collect(Collectors.toSet());
        Map<String, Trace> found = new LinkedHashMap<>();
        for (GuidedClaim assumption : proofs.context().system.assumptions()) {
            if (unproved.contains(assumption.name())) {
                runs.witnesses().unenforced(assumption).ifPresent(run -> found.put(assumption.name(), run));
            }
        }
        return found;
    }
}
