package dev.earshot.verifier.pipeline;

import dev.earshot.specs.account.ClaimStatusTable;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.inference.search.InvariantSearch.FirstOpenGoal;
import dev.earshot.verifier.inference.search.OpenClaimExplainer;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Shows one counterexample to induction before the report. It is offered at fixed points of {@link ProofStages}, so the
 * choice does not depend on timing, and it changes no verdict.
 */
final class FirstOpenStep {
    /** The effort for a step that breaks the goal of a long inference. */
    private static final long EFFORT = 15_000_000;

    private final ObligationContext<?> context;
    private boolean isShown;

    FirstOpenStep(ObligationContext<?> context) {
        this.context = context;
    }

    /**
     * Shows a step that breaks one of the author's own invariants, or without inference, any claim. That the goals alone are
     * not inductive is no news to an author who leaves the invariants to inference.
     */
    void showOfStatedInvariants(ObligationProver prover, boolean infers) {
        Set<String> goals = new HashSet<>(Goals.of(context.protocol.spec()));
        goals.addAll(ConsensusClaims.lemmas(context.protocol.spec()));
        ClaimStatusTable authored = ClaimStatusTable.of(context.protocol.spec());
        Optional<ProofObligation> open = prover.firstRefuted(
                        each -> each.isFoundation() && authored.has(each.claim()) && !goals.contains(each.claim()))
                .or(() -> infers ? Optional.empty() : prover.firstRefuted(ProofObligation::restsOnInvariants));
        if (open.isPresent() && prover.executed(open.get()) instanceof Verdict.NotInductive verdict) {
            show(
                    open.get().name(),
                    Optional.of(verdict.step()),
                    "if no run reaches the first state, state an invariant that excludes it"
                            + (infers ? ", or wait for inference" : ""));
        }
    }

    /** Shows the goal that a long inference works on, with a step that its lemmas so far allow. */
    void showOfInference(ProofObligation goal, InferredLemmas lemmas) {
        if (isShown) {
            return;
        }
        FirstOpenGoal open = OpenClaimExplainer.inSmallestGroups(
                goal,
                context.system.unguided(),
                lemmas.claims(),
                context.scheduler.prover(context.options.proving(), EFFORT),
                context.session.groups());
        show(
                open.obligation().name(),
                executed(open),
                InvariantStrengthening.advice(
                        context,
                        "inference has found no invariants for the open goal so far",
                        "wait, or state an invariant for the open goal"));
    }

    /** A step that cannot be executed must not end an inference that may still succeed. */
    private Optional<Trace> executed(FirstOpenGoal open) {
        try {
            return OpenGoalExample.executed(context, open);
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }

    private void show(String goal, Optional<Trace> step, String advice) {
        isShown = true;
        if (!context.scheduler.isCancelled()) {
            context.progress.stillOpen(goal, step, advice);
        }
    }
}
