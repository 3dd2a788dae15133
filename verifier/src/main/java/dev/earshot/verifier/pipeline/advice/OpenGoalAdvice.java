package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.infer.search.InvariantSuggestions;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.search.OpenGoalExample;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Advises on the goal that inference left open, from the step that the search has found against it. */
final class OpenGoalAdvice {
    private OpenGoalAdvice() {}

    /** The claim with the search's step and the advice on that; empty unless the real code reproduces it. */
    static <P extends RoundProcess<?, ?>> Optional<ClaimReport> of(
            ProofProblem<P> problem, Options options, InvariantSearch.FirstOpenGoal open, ClaimReport claim) {
        ProofObligation goal = open.obligation();
        if (!claim.name().equals(open.claim())
                || !(claim.verdict() instanceof Verdict.NotInductive)
                || open.step().isEmpty()
                || (goal.kind() != ProofObligation.Kind.KEPT && goal.kind() != ProofObligation.Kind.STEP)) {
            return Optional.empty();
        }
        Structure model = open.step().get();
        Session session =
                new Session(open.system(), problem.prover(), problem.session().groups());
        ProofAdviser adviser = new ProofAdviser(
                problem.protocol(),
                session,
                options.proving(),
                Set.of(),
                () -> InvariantSuggestions.ProvedSuggestions.NONE);
        open.composed().ifPresent(composed -> adviser.composing(Map.of(goal, composed)));
        Optional<Trace> step = adviser.isRestricted(goal) ? Optional.empty() : OpenGoalExample.executed(problem, open);
        if (step.isEmpty()) {
            return Optional.empty();
        }
        ClaimAdvice finding = adviser.ofFalse(goal, model, step);
        Verdict verdict = new Verdict.NotInductive(
                step.get(),
                ObligationProver.parts(problem.culprits(), problem.className(), step.get()),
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
