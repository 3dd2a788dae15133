package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ConsensusClaims;
import dev.earshot.verifier.Goals;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.infer.search.FieldDependencies;
import dev.earshot.verifier.infer.search.InvariantSearch.FirstOpenGoal;
import dev.earshot.verifier.infer.search.OpenClaimExplainer;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Shows an open goal and one counterexample to induction before the report. It is offered at fixed points of {@link ProofStages}, so the
 * choice does not depend on timing, and it changes no verdict.
 */
final class FirstOpenStep {
    /** The effort for a step that breaks the goal of a long inference. */
    private static final long EFFORT = 15_000_000;

    /** An executed counterexample, with the fields that play no part in it. */
    private record Step(Trace trace, Set<String> unrelated, String advice) {}

    private final ProofProblem<?> problem;
    private final VerificationServices services;
    private boolean isShown;

    FirstOpenStep(ProofProblem<?> problem, VerificationServices services) {
        this.problem = problem;
        this.services = services;
    }

    /**
     * Names the first goal whose opening attempts fail without a counterexample. Its search is continued next, which takes
     * several times as long, and so may the search for a step.
     */
    void nameFirstResisting(ObligationProver prover, boolean infers) {
        prover.firstWithoutOpeningProof(wanted(infers))
                .filter(open ->
                        !isRefuted(prover, open) && !services.scheduler().isCancelled())
                .ifPresent(open -> services.progress().shortProofFailed(words(open)));
    }

    /** That the goals alone are not inductive is no news to an author who leaves the invariants to inference. */
    private Predicate<ProofObligation> wanted(boolean infers) {
        return infers ? ofStatedInvariants() : ProofObligation::restsOnInvariants;
    }

    private Predicate<ProofObligation> ofStatedInvariants() {
        Set<String> goals = new HashSet<>(Goals.of(problem.protocol().spec()));
        goals.addAll(ConsensusClaims.lemmas(problem.protocol().spec()));
        ClaimStatusTable authored = ClaimStatusTable.of(problem.protocol().spec());
        return each -> each.isFoundation() && authored.has(each.claim()) && !goals.contains(each.claim());
    }

    private static boolean isRefuted(ObligationProver prover, ProofObligation obligation) {
        return prover.firstRefuted(obligation::equals).isPresent();
    }

    /**
     * Shows a step that breaks one of the author's own invariants, or without inference, any claim. The search for that step
     * may have to try every obligation, so the first goal that has neither a short proof nor a counterexample is shown before.
     */
    void showOfStatedInvariants(ObligationProver prover, boolean infers) {
        Predicate<ProofObligation> isOfInvariant = ofStatedInvariants();
        Predicate<ProofObligation> isWanted = wanted(infers);
        String otherwise = infers ? ", or wait for inference" : "";
        firstResisting(prover, isWanted)
                .or(() -> firstResisting(prover, isOfInvariant))
                .ifPresent(open -> showResisting(prover, open, otherwise));

        // the real code may throw on the way to a counterexample, which then has no step
        Set<ProofObligation> tried = new HashSet<>();
        while (true) {
            Optional<ProofObligation> refuted = prover.firstRefuted(isOfInvariant.and(it -> !tried.contains(it)))
                    .or(() -> prover.firstRefuted(isWanted.and(it -> !tried.contains(it))));
            if (refuted.isEmpty()) {
                return;
            }
            ProofObligation open = refuted.get();
            tried.add(open);
            // the advice on a good round has its own condition
            String reason = open.link().isPresent() ? "" : "if no run reaches the first state, ";
            Optional<Step> step = step(prover, open, prover.composed(open), reason, otherwise);
            if (step.isPresent()) {
                show(
                        words(open),
                        Optional.of(step.get().trace()),
                        step.get().unrelated(),
                        step.get().advice());
                return;
            }
        }
    }

    /** The first wanted obligation without a short proof, unless it has a counterexample. */
    private static Optional<ProofObligation> firstResisting(
            ObligationProver prover, Predicate<ProofObligation> wanted) {
        return prover.firstWithoutShortProof(wanted).filter(open -> !isRefuted(prover, open));
    }

    /** If only the last round of a phase has a counterexample, that is shown: an invariant against it divides the proof. */
    private void showResisting(ObligationProver prover, ProofObligation open, String otherwise) {
        if (prover.composed(open).isPresent()) {
            String reason =
                    "the earlier rounds of the phase may exclude the first state, but no short proof shows that; ";
            step(prover, open, Optional.empty(), reason, otherwise)
                    .ifPresent(step -> tell(progress ->
                            progress.openInLastRound(words(open), step.trace(), step.unrelated(), step.advice())));
        } else {
            String small = prover.heldUpTo(open)
                    .map(n -> "it has no counterexample with few values up to n=" + n)
                    .orElse("no small counterexample was found");
            show(
                    words(open),
                    Optional.empty(),
                    Set.of(),
                    "its short proof has failed, and " + small + "; wait for longer attempts, or "
                            + NextStatement.inThenBefore(open).orElse("state a step of your argument as an invariant"));
        }
    }

    /** Empty if the real code does not follow the counterexample. */
    private Optional<Step> step(
            ObligationProver prover,
            ProofObligation open,
            Optional<ComposedObligation> composed,
            String reason,
            String otherwise) {
        if (!(prover.executed(open, composed) instanceof Verdict.NotInductive verdict)) {
            return Optional.empty();
        }
        int first = composed.map(it -> it.phase().round(0).index()).orElse(open.round());
        int step = composed.map(ComposedObligation::step).orElse(0);
        String limit = NextStatement.before(problem.system(), first);
        String advice = reason
                + NextStatement.excluding(open, step, limit, reason.isEmpty() ? "the first state" : "it")
                + otherwise;
        // where no round is executed, the missing invariant relates the goal to just the other fields
        Set<String> unrelated = verdict.step().schedule().rounds().isEmpty()
                ? Set.of()
                : new FieldDependencies(problem.system()).unrelated(open, composed);
        return Optional.of(new Step(verdict.step(), unrelated, advice));
    }

    /** Shows the goal that a long inference works on, with a step that its lemmas so far allow. */
    void showOfInference(ProofObligation goal, InferredLemmas lemmas) {
        if (isShown) {
            return;
        }
        FirstOpenGoal open = OpenClaimExplainer.inSmallestGroups(
                goal,
                problem.system().unguided(),
                lemmas.claims(),
                services.scheduler().prover(services.options().proving(), EFFORT),
                problem.session().groups());
        show(
                words(open.obligation()),
                executed(open),
                open.unrelatedFields(),
                InvariantStrengthening.advice(
                        problem,
                        "inference has found no invariants for the open goal so far",
                        "wait, or " + NextStatement.forOpenGoal(open.obligation())));
    }

    /** A step that cannot be executed must not end an inference that may still succeed. */
    private Optional<Trace> executed(FirstOpenGoal open) {
        try {
            return OpenGoalExample.executed(problem, open);
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }

    private String words(ProofObligation obligation) {
        return obligation.located();
    }

    private void show(String goal, Optional<Trace> step, Set<String> unrelated, String advice) {
        tell(progress -> progress.stillOpen(goal, step, unrelated, advice));
    }

    private void tell(Consumer<Progress> message) {
        isShown = true;
        if (!services.scheduler().isCancelled()) {
            message.accept(services.progress());
        }
    }
}
