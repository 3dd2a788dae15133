package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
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
public record SystemProofs<P extends RoundProcess<?, ?>>(
        ProofProblem<P> problem,
        ObligationDecisions decisions,
        Optional<InvariantSearch.FirstOpenGoal> openGoal,
        List<String> notes) {
    /** A system of which inference has nothing to tell. */
    SystemProofs(ProofProblem<P> problem, ObligationDecisions decisions) {
        this(problem, decisions, Optional.empty(), List.of());
    }

    public boolean isAllProved() {
        return decisions.areProved();
    }

    /** The names of the obligations that have failed. */
    public Set<String> unproved() {
        return decisions.failed().keySet().stream().map(ProofObligation::name).collect(Collectors.toSet());
    }
}
