package dev.earshot.verifier.pipeline.proof;

import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * The budget for long attempts that fail, which all claims of a verification share. It is spent by an open obligation
 * on which all claims rest. An open property does not spend it, since another claim may still be proved.
 *
 * <p>Claims draw on it in the order in which they were queued, so no verdict depends on threads. Each has a view of its
 * own, for one thread.
 */
final class LongAttemptBudget {

    private final List<Future<Map<ProofObligation, ObligationDecision>>> earlier;
    private final boolean isPostponed;
    private int requests;

    /** What these tasks leave. They must have begun before it is asked. */
    LongAttemptBudget(List<Future<Map<ProofObligation, ObligationDecision>>> earlier) {
        this(earlier, false);
    }

    /**
     * @param isPostponed whether inference comes first, or a claim is refuted, so that no obligation which rests on
     *     invariants gets a long attempt
     */
    LongAttemptBudget(List<Future<Map<ProofObligation, ObligationDecision>>> earlier, boolean isPostponed) {
        this.isPostponed = isPostponed;
        this.earlier = List.copyOf(earlier);
    }

    /** Whether the obligation may have long attempts. Waits for the earlier claims. */
    boolean grants(ProofObligation obligation) {
        requests++;
        if (!obligation.restsOnInvariants()) {
            return true;
        }
        return !isPostponed
                && earlier.stream()
                        .flatMap(claim -> Workers.result(claim).entrySet().stream())
                        .noneMatch(each -> each.getKey().isFoundation()
                                && each.getValue().outcome().orElse(null) instanceof Outcome.Unknown);
    }

    /** How often it was asked. A result that came without a request does not depend on it. */
    int requests() {
        return requests;
    }
}
