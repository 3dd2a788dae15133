package dev.earshot.verifier.pipeline;

import dev.earshot.specs.account.ClaimStatusTable;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.diagnosis.advice.AdviceFormatting;
import dev.earshot.verifier.inference.search.FieldDependencies;
import dev.earshot.verifier.inference.search.InvariantSearch.FirstOpenGoal;
import dev.earshot.verifier.inference.search.OpenClaimExplainer;
import dev.earshot.verifier.obligation.ComposedObligation;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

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
     * not inductive is no news to an author who leaves the invariants to inference. If a whole phase has neither a counterexample
     * nor a short proof, the step is one of its last round alone, since an invariant against that divides the proof.
     */
    void showOfStatedInvariants(ObligationProver prover, boolean infers) {
        Set<String> goals = new HashSet<>(Goals.of(context.protocol.spec()));
        goals.addAll(ConsensusClaims.lemmas(context.protocol.spec()));
        ClaimStatusTable authored = ClaimStatusTable.of(context.protocol.spec());
        Predicate<ProofObligation> isOfInvariant =
                each -> each.isFoundation() && authored.has(each.claim()) && !goals.contains(each.claim());
        Predicate<ProofObligation> isWanted = infers ? isOfInvariant : ProofObligation::restsOnInvariants;
        String otherwise = infers ? ", or wait for inference" : "";
        Optional<ProofObligation> refuted = prover.firstRefuted(isOfInvariant).or(() -> prover.firstRefuted(isWanted));
        if (refuted.isPresent()) {
            Optional<ComposedObligation> composed = prover.composed(refuted.get());
            int first = composed.map(it -> it.phase().round(0).index())
                    .orElse(refuted.get().round());
            show(prover, refuted.get(), composed, "if no run reaches the first state, " + excluding(first) + otherwise);
        } else {
            prover.firstResistingPhase(isWanted)
                    .ifPresent(open -> show(
                            prover,
                            open,
                            Optional.empty(),
                            "the earlier rounds of the phase may exclude the first state, but no short proof shows that; "
                                    + excluding(open.round()) + unstated(open) + otherwise));
        }
    }

    /** An invariant that is stated only for the end of a phase mostly holds between its rounds too. */
    private String unstated(ProofObligation open) {
        boolean isUnstated = context.system.claims().stream()
                .anyMatch(it -> it.isInvariant()
                        && it.name().equals(open.claim())
                        && it.at(open.round()).isEmpty());
        return isUnstated ? ", such as \"" + open.claim() + "\" itself" : "";
    }

    /** The advice on a state in which this round begins. */
    private String excluding(int round) {
        return "state an invariant" + AdviceFormatting.before(context.system, round) + " that excludes it";
    }

    private void show(
            ObligationProver prover, ProofObligation open, Optional<ComposedObligation> composed, String advice) {
        if (prover.executed(open, composed) instanceof Verdict.NotInductive verdict) {
            Set<String> unrelated = new FieldDependencies(context.system).unrelated(open, composed);
            show(open.name(), Optional.of(verdict.step()), unrelated, advice);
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
                open.unrelatedFields(),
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

    private void show(String goal, Optional<Trace> step, Set<String> unrelated, String advice) {
        isShown = true;
        if (!context.scheduler.isCancelled()) {
            context.progress.stillOpen(goal, step, unrelated, advice);
        }
    }
}
