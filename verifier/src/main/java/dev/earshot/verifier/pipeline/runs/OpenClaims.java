package dev.earshot.verifier.pipeline.runs;

import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which claims a run may still break, by what the proofs and the searches have shown. For one thread at a time. */
final class OpenClaims {
    private final RoundSystem system;
    private final RunSearchFindings findings;

    /** By obligation, the fewest processes in a counterexample to it. */
    private final Map<ProofObligation, Integer> refuted = new HashMap<>();

    /** The obligations that have a counterexample, or whose proof failed. */
    private Map<ProofObligation, ObligationReport> failed = Map.of();

    private boolean isInDoubt = true;

    OpenClaims(RoundSystem system, RunSearchFindings findings) {
        this.system = system;
        this.findings = findings;
    }

    void afterCounterexamples(Map<ProofObligation, Integer> found) {
        refuted.putAll(found);
    }

    void afterProofs(Map<ProofObligation, ObligationReport> open) {
        failed = open;
        isInDoubt = open.keySet().stream()
                .filter(each -> !each.isOfUnreadCounter())
                .anyMatch(each -> each.isFoundation() || each.restsOnInvariants());
    }

    /** Whether a run may explain a missing proof; none shows that a condition is impossible, or not enforced. */
    boolean isInDoubt() {
        return isInDoubt;
    }

    /** The fewest processes in a counterexample to one of these obligations. */
    OptionalInt suspect(Predicate<ProofObligation> which) {
        return refuted.entrySet().stream()
                .filter(entry -> which.test(entry.getKey()))
                .mapToInt(Map.Entry::getValue)
                .min();
    }

    /** Whether an obligation of the claim has a counterexample, or no proof. */
    boolean hasFailed(String claim) {
        return Stream.concat(refuted.keySet().stream(), failed.keySet().stream())
                .anyMatch(each -> each.claim().equals(claim));
    }

    /** The fewest processes in a run against the claim; empty if the proofs exclude one. */
    OptionalInt fewestAgainst(GuidedClaim claim) {
        return GroupSizeLowerBound.of(claim, failed);
    }

    /** The same for a run that throws. */
    OptionalInt fewestThatThrow() {
        return GroupSizeLowerBound.ofDefinedness(failed);
    }

    /** While the invariants stand, so does every claim that has no failure of its own. */
    boolean restsOnFailure(GuidedClaim claim) {
        return Stream.concat(refuted.keySet().stream(), failed.keySet().stream())
                        .anyMatch(each -> each.isFoundation() || each.claim().equals(claim.name()))
                || !named(it -> !isGoal(it) && !isOpen(it.name())).isEmpty();
    }

    /** Whether a run breaks a property or a step. */
    boolean isGoalRefuted() {
        return !named(claim -> isGoal(claim) && !isOpen(claim.name())).isEmpty();
    }

    /** Whether a run breaks more than invariants and lemmas, which may only be too strong. */
    boolean isAlgorithmWrong() {
        return !named(claim -> !isGoal(claim)).containsAll(findings.broken().keySet());
    }

    boolean isOpen(String claim) {
        return !findings.broken().containsKey(claim);
    }

    /** The open properties and steps. */
    Set<String> goals() {
        return open(OpenClaims::isGoal);
    }

    /** The names of those of these claims that a run may break, in the order stated. */
    Set<String> open(Predicate<GuidedClaim> which) {
        return named(claim -> claim.kind() != GuidedClaim.Kind.REACHABLE && isOpen(claim.name()) && which.test(claim));
    }

    Set<String> named(Predicate<GuidedClaim> which) {
        return system.claims().stream()
                .filter(which)
                .map(GuidedClaim::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    static boolean isGoal(GuidedClaim claim) {
        return !claim.isInvariant() && !claim.isLemma();
    }
}
