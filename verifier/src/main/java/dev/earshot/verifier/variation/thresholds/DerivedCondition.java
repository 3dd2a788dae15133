package dev.earshot.verifier.variation.thresholds;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of a derivation. Each condition of the form that is more liberal allows a point at which an executed run
 * breaks a claim.
 *
 * @param compared the points by which conditions were compared
 * @param inequalities all must hold; none if the ranges of the parameters suffice, or if no condition was found
 * @param statements Java for {@code specify(Spec spec)}: the inequalities, and the ranges that were not stated
 * @param kept the names of the stated constraints that stay
 * @param replaced the names of those that the statements replace
 * @param unusedInvariants the names of deselected invariants that a run under the condition breaks, and that the proof left out
 * @param demanding the names of the claims besides the goals that a run broke under a condition proposed for the goals
 * @param runs how many runs excluded more liberal conditions
 * @param lastRun the last of them
 * @param report the verification under the statements; empty if no condition was found
 * @param unmet the terminations and reachable claims that are not established under the statements; the report lacks them
 * @param limit what ended the derivation early; the inequalities are then the last ones proposed
 */
public record DerivedCondition(
        ConditionForm form,
        Compared compared,
        List<Part> inequalities,
        List<String> statements,
        List<String> kept,
        List<String> replaced,
        List<String> unusedInvariants,
        List<String> demanding,
        int runs,
        Optional<Trace> lastRun,
        Optional<Report> report,
        List<Report.ClaimReport> unmet,
        Optional<Limit> limit) {
    /** Why a derivation has ended without an answer. */
    public enum Limit {
        /** The search for unsafe points has used its budget. */
        EFFORT,
        /** Several conditions in a row had a run that only their verification found. */
        VERIFICATIONS,
        /** The ranges allow no point within the limits of {@link ConditionForm}. */
        RANGES
    }

    /**
     * The points of small groups, of which a more liberal condition allows more.
     *
     * @param isSample whether they are only a sample of the points up to that size
     */
    public record Compared(int points, int largestGroup, boolean isSample) {}

    /**
     * One inequality of the condition.
     *
     * @param text as in {@code q1 + q2 > n}
     * @param tooWeak an executed run against a claim, in which this inequality fails by one and the others hold
     */
    public record Part(String text, Optional<Trace> tooWeak) {}

    /** Copies the lists. */
    public DerivedCondition {
        inequalities = List.copyOf(inequalities);
        statements = List.copyOf(statements);
        kept = List.copyOf(kept);
        replaced = List.copyOf(replaced);
        unusedInvariants = List.copyOf(unusedInvariants);
        demanding = List.copyOf(demanding);
        unmet = List.copyOf(unmet);
    }
}
