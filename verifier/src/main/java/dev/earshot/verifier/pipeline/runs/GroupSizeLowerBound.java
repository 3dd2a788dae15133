package dev.earshot.verifier.pipeline.runs;

import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * A lower bound on the number of processes in a run that breaks a claim. Such a run also breaks an obligation that the
 * claim depends on, so it has at least as many processes as the smallest counterexample to any of those obligations.
 */
final class GroupSizeLowerBound {
    private GroupSizeLowerBound() {}

    /** The smallest n to be searched; absent if no run can break the claim, or reach what is to be reached. */
    static OptionalInt of(GuidedClaim claim, Map<ProofObligation, ObligationReport> decided) {
        if (claim.kind() == GuidedClaim.Kind.REACHABLE) {
            return OptionalInt.of(1);
        }
        return smallest(decided, obligation -> carries(obligation, claim));
    }

    /** The smallest n to be searched for runs that die of an operation; absent if none can. */
    static OptionalInt ofDefinedness(Map<ProofObligation, ObligationReport> decided) {
        return smallest(decided, obligation -> obligation.kind() == ProofObligation.Kind.DEFINED)
                        .isEmpty()
                ? OptionalInt.empty()
                : smallest(decided, ProofObligation::isFoundation);
    }

    private static OptionalInt smallest(
            Map<ProofObligation, ObligationReport> decided, Predicate<ProofObligation> carries) {
        return decided.entrySet().stream()
                .filter(entry -> carries.test(entry.getKey()))
                .map(entry -> entry.getValue().verdict())
                .filter(verdict -> !verdict.isGood())
                .mapToInt(GroupSizeLowerBound::of)
                .min();
    }

    /** Whether the claim may be false on runs if the obligation fails. */
    private static boolean carries(ProofObligation obligation, GuidedClaim claim) {
        boolean own =
                obligation.kind() == ProofObligation.Kind.FOLLOWS || obligation.kind() == ProofObligation.Kind.STEP;
        return obligation.isFoundation() || (own && obligation.claim().equals(claim.name()));
    }

    private static int of(Verdict verdict) {
        if (verdict instanceof Verdict.NotInductive step) {
            return step.step().schedule().n();
        }
        if (verdict instanceof Verdict.Refuted run) {
            return run.trace().schedule().n();
        }
        return verdict instanceof Verdict.Unknown unknown
                ? unknown.held().map(held -> held.to() + 1).orElse(1)
                : 1;
    }
}
