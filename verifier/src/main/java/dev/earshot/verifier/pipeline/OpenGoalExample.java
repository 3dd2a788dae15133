package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.infer.search.InvariantSuggestions;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.pipeline.advice.ClaimAdvice;
import dev.earshot.verifier.pipeline.advice.ProofAdviser;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Execution;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Shows the goal that inference left open by an executed round. The counterexample to a property is otherwise just a
 * state in which it is false.
 */
final class OpenGoalExample {
    private OpenGoalExample() {}

    /** The search's step as the real code executes it; empty unless that reproduces it. */
    static <P extends RoundProcess<?, ?>> Optional<Trace> executed(
            ObligationContext<P> context, InvariantSearch.FirstOpenGoal open) {
        Counterexamples<P> executor = new Counterexamples<>(context.instances.loader(), open.system());
        return open.step()
                .map(model -> open.composed()
                        .map(composed -> executor.execute(composed, model))
                        .orElseGet(() -> executor.execute(open.obligation(), model)))
                .flatMap(it -> it instanceof Execution.Reproduced step ? Optional.of(step.trace()) : Optional.empty());
    }

    /** The claim with the search's step and the advice on that; empty unless the real code reproduces it. */
    static <P extends RoundProcess<?, ?>> Optional<ClaimReport> of(
            ObligationContext<P> context, InvariantSearch.FirstOpenGoal open, ClaimReport claim) {
        ProofObligation goal = open.obligation();
        if (!claim.name().equals(open.claim())
                || !(claim.verdict() instanceof Verdict.NotInductive)
                || open.step().isEmpty()
                || (goal.kind() != ProofObligation.Kind.KEPT && goal.kind() != ProofObligation.Kind.STEP)) {
            return Optional.empty();
        }
        Structure model = open.step().get();
        Session session = new Session(open.system(), context.prover, context.session.groups());
        ProofAdviser adviser = new ProofAdviser(
                context.protocol,
                session,
                context.options.proving(),
                Set.of(),
                () -> InvariantSuggestions.ProvedSuggestions.NONE);
        open.composed().ifPresent(composed -> adviser.composing(Map.of(goal, composed)));
        Optional<Trace> step = adviser.isRestricted(goal) ? Optional.empty() : executed(context, open);
        if (step.isEmpty()) {
            return Optional.empty();
        }
        ClaimAdvice finding = adviser.ofFalse(goal, model, step);
        Verdict verdict = new Verdict.NotInductive(
                step.get(),
                ObligationProver.parts(context.culprits, context.protocol.type().getName(), step.get()),
                finding.next());
        // a property has no obligation across a round, so the step explains its first open one
        Optional<ObligationReport> shown = claim.obligations().stream()
                .filter(it -> it.verdict() instanceof Verdict.NotInductive)
                .min(Comparator.comparing(it -> !it.name().equals(goal.name())));
        List<ObligationReport> obligations = claim.obligations().stream()
                .map(it -> shown.equals(Optional.of(it))
                        ? new ObligationReport(it.name(), it.where(), verdict, it.effort(), it.time(), it.cached())
                        : it)
                .toList();
        return Optional.of(new ClaimReport(
                claim.name(),
                claim.kind(),
                claim.where(),
                verdict,
                claim.scope(),
                obligations,
                Optional.of(finding.diagnosis())));
    }
}
