package dev.earshot.verifier.pipeline;

import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.pipeline.Proofs.Decision;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Outcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * The budget for long attempts that fail, which all claims of a verification share. It is spent by an open obligation
 * on which all claims rest, or by two claims that exhaust their effort.
 *
 * <p>Claims draw on it in the order in which they were queued, so no verdict depends on threads. Each has a view of its
 * own, for one thread.
 */
final class Budget {
    private static final int FAILURES = 2;

    private final List<Future<Map<Obligation, Decision>>> earlier;
    private int requests;

    /** What these tasks leave. They must have begun before it is asked. */
    Budget(List<Future<Map<Obligation, Decision>>> earlier) {
        this.earlier = List.copyOf(earlier);
    }

    /** Whether the obligation may have long attempts. Waits for the earlier claims. */
    boolean grants(Obligation obligation) {
        requests++;
        int failures = 0;
        for (Future<Map<Obligation, Decision>> claim : earlier) {
            for (Map.Entry<Obligation, Decision> each : Workers.result(claim).entrySet()) {
                if (each.getValue().outcome().orElse(null) instanceof Outcome.Unknown open) {
                    if (each.getKey().isFoundation() && obligation.restsOnInvariants()) {
                        return false;
                    }
                    failures += open.isExhausted() ? 1 : 0;
                }
            }
        }
        return failures < FAILURES;
    }

    /** How often it was asked. A result that came without a request does not depend on it. */
    int requests() {
        return requests;
    }
}
