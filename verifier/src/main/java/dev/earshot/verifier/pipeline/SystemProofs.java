package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A transition system, perhaps with inferred lemmas, and what became of its obligations.
 *
 * @param openGoal the goal that inference could not close
 * @param notes why inference has failed, or its lemmas are not used
 * @param <P> the processes
 */
record SystemProofs<P extends RoundProcess<?, ?>>(
        ObligationContext<P> context,
        ObligationDecisions decisions,
        Optional<InvariantSearch.FirstOpenGoal> openGoal,
        List<String> notes) {
    /** A system of which inference has nothing to tell. */
    SystemProofs(ObligationContext<P> context, ObligationDecisions decisions) {
        this(context, decisions, Optional.empty(), List.of());
    }

    boolean isAllProved() {
        return decisions.areProved();
    }

    /** The names of the obligations that have failed. */
    Set<String> unproved() {
        return decisions.failed(context.options).keySet().stream()
                .map(ProofObligation::name)
                .collect(Collectors.toSet());
    }
}
