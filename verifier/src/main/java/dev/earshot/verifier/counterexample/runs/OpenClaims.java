package dev.earshot.verifier.counterexample.runs;

import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.obligation.OperationOrigin;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StatedClaim;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which claims a run may still break, by what the proofs and the searches have shown. For one thread at a time. */
final class OpenClaims {
    private final RoundSystem system;
    private final RunSearchFindings findings;

    private List<ProofObligation> obligations = List.of();
    private Map<ProofObligation, Integer> screened = Map.of();
    private Map<ProofObligation, ObligationReport> failed = Map.of();
    private UnaryOperator<Set<String>> remainder = failing -> Set.of();

    /** The claims that are proved without the invariants that fail; empty until one of those is known. */
    private Optional<Set<String>> settled = Optional.empty();

    OpenClaims(RoundSystem system, RunSearchFindings findings) {
        this.system = system;
        this.findings = findings;
    }

    void afterScreening(
            List<ProofObligation> all, Map<ProofObligation, Integer> refuted, UnaryOperator<Set<String>> proving) {
        obligations = all;
        screened = refuted;
        remainder = proving;
    }

    void afterProofs(Map<ProofObligation, ObligationReport> open, UnaryOperator<Set<String>> proving) {
        failed = open;
        remainder = proving;
    }

    /** The obligations that have a counterexample, or whose proof failed. */
    Map<ProofObligation, ObligationReport> failed() {
        return failed;
    }

    /** The claims of some of those. */
    Set<String> failing(Predicate<ProofObligation> which) {
        return failed.keySet().stream()
                .filter(which)
                .map(ProofObligation::claim)
                .collect(Collectors.toSet());
    }

    /** Whether a run may explain a failure; none shows that a condition is impossible, or not enforced. */
    boolean isInDoubt() {
        return !failing(each -> each.isFoundation() || each.restsOnInvariants()).isEmpty();
    }

    /** The claims of the obligations that have a counterexample in a small group. */
    Set<String> screened() {
        return screened.keySet().stream().map(ProofObligation::claim).collect(Collectors.toSet());
    }

    /** The fewest processes in a counterexample to one of these obligations. */
    OptionalInt suspect(Predicate<ProofObligation> which) {
        return screened.entrySet().stream()
                .filter(entry -> which.test(entry.getKey()))
                .mapToInt(Map.Entry::getValue)
                .min();
    }

    /** Whether something that all claims rest on has a counterexample. */
    boolean isShaken() {
        Set<String> failing = screened();
        return obligations.stream()
                .filter(ProofObligation::isFoundation)
                .anyMatch(each ->
                        failing.contains(each.claim()) || findings.broken().containsKey(each.claim()));
    }

    /** Whether the code of a claim may throw. Only a run that evaluates the claim shows that, even if its formula is proved. */
    boolean mayClaimThrow() {
        return Stream.concat(screened.keySet().stream(), failed.keySet().stream())
                .map(ProofObligation::origin)
                .anyMatch(origin -> origin == OperationOrigin.STATE_CLAIM || origin == OperationOrigin.STEP_CLAIM);
    }

    /** Whether a run breaks a property or a step, so that the algorithm is wrong. */
    boolean isGoalRefuted() {
        return !named(claim -> !claim.isInvariant()
                        && !claim.isLemma()
                        && findings.broken().containsKey(claim.name()))
                .isEmpty();
    }

    boolean isSettled() {
        return settled.isPresent();
    }

    /** Finds out which claims are true although these fail. */
    void settle(Set<String> failing) {
        Set<String> all = new HashSet<>(failing);
        all.addAll(findings.broken().keySet());
        settled = Optional.of(remainder.apply(all));
    }

    /** Leaves all claims open that no run breaks, whichever fail. */
    void leaveUnsettled() {
        settled = Optional.of(Set.of());
    }

    boolean isOpen(String claim) {
        return !findings.broken().containsKey(claim)
                && !settled.orElse(Set.of()).contains(claim);
    }

    /** The names of those of these claims that a run may break, in the order stated. */
    Set<String> open(Predicate<GuidedClaim> which) {
        return named(claim -> claim.kind() != StatedClaim.Kind.REACHABLE && isOpen(claim.name()) && which.test(claim));
    }

    Set<String> named(Predicate<GuidedClaim> which) {
        return system.claims().stream()
                .filter(which)
                .map(GuidedClaim::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
