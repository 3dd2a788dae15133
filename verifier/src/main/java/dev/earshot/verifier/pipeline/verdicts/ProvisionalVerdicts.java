package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.crosscheck.ProvedClaims;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The verdicts as the proofs and the runs give them, before the cross-checks have ended. They reach a report only through
 * the {@link ProofGate}.
 *
 * @param ofLockstep the verdicts as the obligations and the runs alone give them
 * @param proved what the cross-checks are to try
 * @param provedIfTold the names of the claims that are proved of told results too
 * @param openIfTold the goals for inference: the proved claims that may hold of told results too, as they read then
 * @param excludesRuns whether the proofs say that no run breaks the claim of this name
 * @param unexamined the claims that wait until a refuted one is mended
 * @param onResults what was found out about told results
 */
public record ProvisionalVerdicts(
        List<ClaimReport> claims,
        List<ClaimReport> ofLockstep,
        ProvedClaims proved,
        List<String> provedIfTold,
        List<GuidedClaim> openIfTold,
        Predicate<String> excludesRuns,
        Set<String> unexamined,
        List<ResultFinding> onResults) {
    /** Derives the verdicts, and starts each cross-check as soon as it is known what that has to try. */
    static <P extends RoundProcess<?, ?>> ProvisionalVerdicts of(
            SearchFindings<P> findings,
            VerificationServices services,
            CrossCheckRunner checks,
            Predicate<ClaimReport> isReported) {
        ProofProblem<P> problem = findings.problem();
        ObligationDecisions decisions = findings.decisions();

        checks.startOnObligations(problem);
        ProvedClaims.all(problem.system(), decisions).ifPresent(all -> checks.startOnProofs(problem, all));
        WitnessSearches<P> witnesses = new WitnessSearches<>(problem, services, decisions);

        RunSearches<P> runs = findings.runs().get();
        Map<String, Trace> executions = new LinkedHashMap<>(runs.broken());
        executions.putAll(unenforcedAssumptions(findings));
        executions.putAll(witnesses.reached());
        VerdictDerivation derivation = new VerdictDerivation(
                problem, decisions, executions, witnesses.unreachedStarts(), decisions.areProved());
        List<ClaimReport> all = derivation.claims();
        List<ClaimReport> claims = all.stream().filter(isReported).toList();
        ProvedClaims proved = ProvedClaims.of(problem.system(), decisions, all);
        checks.startOnProofs(problem, proved);
        UnexaminedClaims unexamined = UnexaminedClaims.of(claims, problem, decisions, runs, services.inference());
        return new ProvisionalVerdicts(
                claims.stream()
                        .map(runs::withUnscheduled)
                        .map(unexamined::reported)
                        .toList(),
                claims,
                proved,
                List.of(),
                List.of(),
                derivation::excludesRunsAgainst,
                unexamined.names(),
                List.of());
    }

    /** A copy with other verdicts. The cross-checks still try all that is proved of lock-step runs. */
    ProvisionalVerdicts with(List<ClaimReport> others) {
        return with(others, unexamined);
    }

    /** A copy with other verdicts, among which the claims of these names wait until a refuted one is mended. */
    ProvisionalVerdicts with(List<ClaimReport> others, Set<String> waiting) {
        return new ProvisionalVerdicts(
                others, ofLockstep, proved, provedIfTold, openIfTold, excludesRuns, Set.copyOf(waiting), onResults);
    }

    /** A copy with one more finding. */
    ProvisionalVerdicts and(ResultFinding finding) {
        List<ResultFinding> all =
                Stream.concat(onResults.stream(), Stream.of(finding)).toList();
        return new ProvisionalVerdicts(
                claims, ofLockstep, proved, provedIfTold, openIfTold, excludesRuns, unexamined, all);
    }

    /** A copy in which the claims of these names are proved of told results, and these goals are open. */
    ProvisionalVerdicts withToldResults(List<String> names, List<GuidedClaim> open) {
        return new ProvisionalVerdicts(claims, ofLockstep, proved, names, open, excludesRuns, unexamined, onResults);
    }

    /** By assumption that the enforced condition is not proved to imply, a run that shows that it does not. */
    private static Map<String, Trace> unenforcedAssumptions(SearchFindings<?> findings) {
        Set<String> unproved = findings.decisions().failed().keySet().stream()
                .filter(obligation -> obligation.kind() == ProofObligation.Kind.ENFORCED)
                .map(ProofObligation::claim)
                .collect(Collectors.toSet());
        Map<String, Trace> found = new LinkedHashMap<>();
        for (GuidedClaim assumption : findings.problem().system().assumptions()) {
            if (unproved.contains(assumption.name())) {
                findings.runs()
                        .get()
                        .witnesses()
                        .unenforced(assumption)
                        .ifPresent(run -> found.put(assumption.name(), run));
            }
        }
        return found;
    }
}
