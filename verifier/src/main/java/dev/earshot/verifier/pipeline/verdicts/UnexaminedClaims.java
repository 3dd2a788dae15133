package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The claims that wait until a refuted one is mended. No invariants are inferred beside a refutation, so most true claims
 * then have a counterexample to induction, whose first state no run reaches. It says nothing of the claim, and is dropped.
 *
 * <p>A claim keeps its verdict if inference could not change that: it is proved, refuted or vacuous, it rests on a false
 * invariant, its code cannot be read, or a condition on heard-of sets is in doubt. Without inference, every claim keeps its verdict.
 *
 * @param why the reason in their verdicts
 * @param unexecuted the obligations with a counterexample that the code did not reproduce, as it threw, for example
 */
record UnexaminedClaims(Set<String> names, String why, Set<String> unexecuted) {
    private static final UnexaminedClaims NONE = new UnexaminedClaims(Set.of(), "", Set.of());

    /** Those among these verdicts, which follow from the decisions and the runs. */
    static UnexaminedClaims of(
            List<ClaimReport> claims,
            ProofProblem<?> problem,
            ObligationDecisions decisions,
            RunSearches<?> runs,
            InferenceMode inference) {
        Set<String> auxiliary = problem.obligations().stream()
                .filter(ProofObligation::isFoundation)
                .map(ProofObligation::claim)
                .collect(Collectors.toSet());
        Optional<String> refuted = claims.stream()
                .map(ClaimReport::name)
                .filter(runs.broken()::containsKey)
                .min(Comparator.comparing(auxiliary::contains));
        if (refuted.isEmpty() || inference != InferenceMode.PROVE) {
            return NONE;
        }
        Set<String> examined = decisions.failed().keySet().stream()
                .filter(UnexaminedClaims::needsNoInvariants)
                .map(ProofObligation::claim)
                .collect(Collectors.toSet());
        Set<String> names = new HashSet<>();
        claims.stream()
                .filter(claim -> ProofGate.isOpen(claim.verdict()) && !examined.contains(claim.name()))
                // the solver's run against it is a finding of its own
                .filter(claim -> runs.withUnscheduled(claim).equals(claim))
                .forEach(claim -> names.add(claim.name()));
        Set<String> open = Set.copyOf(names);
        claims.stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Given given
                        && !given.broken()
                        && given.claims().stream().anyMatch(open::contains))
                .forEach(claim -> names.add(claim.name()));
        return new UnexaminedClaims(
                Set.copyOf(names), "not examined until \"" + refuted.get() + "\" is fixed", unexecuted(decisions));
    }

    private static boolean needsNoInvariants(ProofObligation obligation) {
        return obligation.alternatives().isEmpty()
                || obligation.kind() == ProofObligation.Kind.ENFORCED
                || obligation.kind() == ProofObligation.Kind.POSSIBLE;
    }

    private static Set<String> unexecuted(ObligationDecisions decisions) {
        return decisions.byObligation().values().stream()
                .filter(each -> each.outcome().orElse(null) instanceof Outcome.Refuted)
                .filter(each -> each.report().verdict() instanceof Verdict.Unknown)
                .map(each -> each.report().name())
                .collect(Collectors.toSet());
    }

    /** Whether the claim is one of them. */
    boolean has(ClaimReport claim) {
        return names.contains(claim.name());
    }

    /** The claim as the report has it: if it is one of them, it and its open obligations are unknown. */
    ClaimReport reported(ClaimReport claim) {
        Verdict unknown = new Verdict.Unknown(why, Optional.empty(), "");
        List<ObligationReport> obligations = claim.obligations().stream()
                .map(it -> (has(claim) && ProofGate.isOpen(it.verdict())) || isBesideRun(claim, it)
                        ? new ObligationReport(it.name(), it.where(), unknown, it.effort(), it.time(), it.cached())
                        : it)
                .toList();
        return new ClaimReport(
                claim.name(),
                claim.kind(),
                claim.where(),
                has(claim) ? unknown : claim.verdict(),
                claim.scope(),
                obligations,
                claim.diagnosis());
    }

    private boolean isBesideRun(ClaimReport claim, ObligationReport obligation) {
        return claim.verdict() instanceof Verdict.Refuted && unexecuted.contains(obligation.name());
    }
}
