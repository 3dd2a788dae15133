package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.account.ClaimStatusTable;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ApiTypeFactory;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.VerificationBackend;
import dev.earshot.verifier.inference.search.InvariantSearch.FirstOpenGoal;
import dev.earshot.verifier.inference.search.OpenClaimExplainer;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.proof.ObligationContext;
import dev.earshot.verifier.proof.ObligationDecision;
import dev.earshot.verifier.proof.ObligationDecisions;
import dev.earshot.verifier.proof.ObligationProver;
import dev.earshot.verifier.proof.ProofsSoFar;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.transition.RoundSystem;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Bounds the wait of an author whose claims stay open. Proofs, inference and cross-checks cost more with each obligation,
 * so none of them is waited for: once the verification has spent {@link #EFFORT} in all, or inference has failed, the open
 * goal is told, and a report is ready that proves nothing.
 *
 * <p>It only reads what the stages have found, with a prover of its own. So the stages go on as they would without it, and
 * their report is the same.
 *
 * @param <P> the processes
 */
final class FirstAnswer<P extends RoundProcess<?, ?>> {
    /** The effort of proofs, inference and searches together after which the answer is given. */
    static final long EFFORT = 50_000_000;

    /** The effort for a step that breaks the open goal, among all open obligations together. */
    static final long STEP_EFFORT = 15_000_000;

    private static final String UNFINISHED = "this is a first report: the proofs, the cross-checks and the searches for"
            + " runs have not ended, and might still prove or refute any claim";

    private static final String STATE_ONE = "state an invariant for the open goal";

    /**
     * The obligation that the answer is about.
     *
     * @param name of the goal; for a property, that is the round which does not keep it
     * @param givenUp the advice of inference, if that has given the goal up
     */
    private record Goal(ProofObligation obligation, String name, Optional<Trace> step, Optional<String> givenUp) {
        Goal(ProofObligation obligation) {
            this(obligation, obligation.name(), Optional.empty(), Optional.empty());
        }
    }

    private final ObligationContext<P> context;
    private final BiFunction<ProofGate.FinalVerdicts, List<String>, Report> reports;
    private boolean isGiven;
    private boolean isOutdated;

    /** @param reports makes a report of verdicts and notes */
    FirstAnswer(ObligationContext<P> context, BiFunction<ProofGate.FinalVerdicts, List<String>, Report> reports) {
        this.context = context;
        this.reports = reports;
    }

    /** Has the answer given when the effort is spent, or as soon after that as an obligation resists. */
    void schedule() {
        List<ProofObligation> obligations = byUrgency();
        context.scheduler.meter().whenReached(EFFORT, () -> giveIfOpen(obligations));
    }

    /** Has a report ready with the goal that inference has given up, which the author has been told. */
    synchronized void afterFailedInference(FirstOpenGoal open, Optional<Trace> step, String advice) {
        if (isWanted()) {
            isGiven = true;
            context.soFar.open(context.obligations).stream()
                    .filter(each -> each.claim().equals(open.claim()))
                    .findFirst()
                    .map(each -> new Goal(
                            each, open.obligation().name(), step.filter(any -> !isGuided()), Optional.of(advice)))
                    .ifPresent(this::offerReport);
        }
    }

    /** A report that says more follows, so nothing is told from now on. */
    synchronized void outdate() {
        isOutdated = true;
    }

    private synchronized boolean isWanted() {
        return !isOutdated && !context.soFar.isRefuted() && !context.scheduler.isCancelled();
    }

    private synchronized boolean isDue() {
        return isWanted() && !isGiven;
    }

    /** With {@code using}, the first state of inference's step may violate a stated invariant. */
    private boolean isGuided() {
        RoundSystem unguided = context.system.unguided();
        return !context.system.claims().equals(unguided.claims())
                || !context.system.terminations().equals(unguided.terminations());
    }

    /** Tells whether the answer is given or needless. */
    private boolean giveIfOpen(List<ProofObligation> obligations) {
        if (!isDue()) {
            return true;
        }
        List<ProofObligation> open = context.soFar.open(obligations);
        if (open.isEmpty()) {
            return false;
        }
        harmlessly(() -> Optional.of(DeepStack.call(() -> withStep(open).orElseGet(() -> new Goal(open.get(0))))))
                .ifPresent(this::tell);
        return true;
    }

    /** The work runs within some task of the stages, whose result must not change. They meet a real fault themselves. */
    private static <R> Optional<R> harmlessly(Supplier<Optional<R>> work) {
        try {
            return work.get();
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }

    private synchronized void tell(Goal goal) {
        if (isDue()) {
            isGiven = true;
            context.progress.stillOpen(goal.name(), goal.step(), advice(goal, "wait, or " + STATE_ONE));
            offerReport(goal);
        }
    }

    /** The report is made when it is asked for. That takes no lock, as whoever asks may hold one that a stage waits for. */
    private void offerReport(Goal told) {
        context.progress.reportedFirst(() -> context.soFar.isRefuted()
                ? Optional.empty()
                : harmlessly(() -> Optional.of(DeepStack.call(() -> report(current(told))))));
    }

    /** The goal that was told while it is open, and after that the most urgent one, if any. */
    private Optional<Goal> current(Goal told) {
        return context.soFar.of(told.obligation()) == ProofsSoFar.Standing.CLOSED
                ? context.soFar.open(byUrgency()).stream().findFirst().map(Goal::new)
                : Optional.of(told);
    }

    /** The author's claims come before the verifier's. Of those, properties come first, and terminations last. */
    private List<ProofObligation> byUrgency() {
        ClaimStatusTable authored = ClaimStatusTable.of(context.protocol.spec());
        return context.obligations.stream()
                .sorted(Comparator.comparing((ProofObligation each) -> !authored.has(each.claim()))
                        .thenComparing(each -> each.kind() == Obligation.Kind.LINK)
                        .thenComparing(each -> each.kind() != Obligation.Kind.FOLLOWS))
                .toList();
    }

    /** The first of the obligations for which the effort finds a step, and the code reproduces it. */
    private Optional<Goal> withStep(List<ProofObligation> open) {
        Prover prover = context.scheduler.prover(context.options.proving(), STEP_EFFORT);
        Set<String> tried = new HashSet<>();
        for (ProofObligation each : open) {
            boolean mayHaveStep = each.restsOnInvariants()
                    && each.alternatives().size() == 1
                    && context.soFar.of(each).mayBeFalse();
            if (mayHaveStep && !prover.isCancelled() && tried.add(each.claim())) {
                Optional<Goal> goal = harmlessly(() -> withStep(each, prover));
                if (goal.isPresent()) {
                    return goal;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Goal> withStep(ProofObligation obligation, Prover prover) {
        FirstOpenGoal found = OpenClaimExplainer.inSmallestGroups(
                obligation,
                context.system.unguided(),
                context.soFar.lemmas().claims(),
                prover,
                context.session.groups());
        return OpenGoalExample.executed(context, found)
                .map(step -> new Goal(obligation, found.obligation().name(), Optional.of(step), Optional.empty()));
    }

    private String advice(Goal goal, String next) {
        if (!context.soFar.of(goal.obligation()).mayBeFalse()) {
            return "the prover has found neither a proof of the open goal nor a counterexample so far";
        }
        if (context.inference != VerificationBackend.InferenceMode.PROVE) {
            return "the open goal does not follow from the stated invariants";
        }
        String reason = context.soFar.of(goal.obligation()) == ProofsSoFar.Standing.PURSUED
                ? "inference has found no invariants for the open goal so far"
                : "inference has not come to the open goal yet";
        return InvariantStrengthening.advice(context, reason, next);
    }

    /** No search for a run that reaches a claim has been made, so those claims are left to count as not checked. */
    private Report report(Optional<Goal> goal) {
        Map<ProofObligation, ObligationDecision> decided = new LinkedHashMap<>();
        for (ProofObligation each : context.obligations) {
            Verdict verdict = goal.filter(it -> it.obligation().name().equals(each.name()))
                    .map(this::verdict)
                    .orElseGet(() -> standing(each));
            decided.put(each, decision(each, verdict));
        }
        List<ClaimReport> claims = new VerdictDerivation(
                        context, new ObligationDecisions(decided), Map.of(), Set.of(), false)
                .claims().stream()
                        .filter(claim -> !claim.kind().equals("reachable"))
                        .toList();
        return reports.apply(ProofGate.beforeChecks(claims), List.of(UNFINISHED));
    }

    private Verdict standing(ProofObligation obligation) {
        return switch (context.soFar.of(obligation)) {
            case CLOSED -> ObligationDecision.proved(context.system);
            case PURSUED, NOT_INDUCTIVE -> unknown("it does not follow from the invariants so far", "");
            case UNPROVED, ATTEMPTED -> unknown("no proof was found so far", "");
            case WAITING -> unknown("it was not tried yet", "");
        };
    }

    private Verdict verdict(Goal goal) {
        String className = context.protocol.type().getName();
        String advice = goal.givenUp().orElseGet(() -> advice(goal, STATE_ONE)) + "; see docs/invariants.md";
        return goal.step()
                .<Verdict>map(step -> new Verdict.NotInductive(
                        step, ObligationProver.parts(context.culprits, className, step), advice))
                .orElseGet(() -> unknown("the open goal is \"" + goal.name() + '"', advice));
    }

    private ObligationDecision decision(ProofObligation obligation, Verdict verdict) {
        String className = context.protocol.type().getName();
        return new ObligationDecision(
                new ObligationReport(
                        obligation.name(),
                        ApiTypeFactory.place(className, obligation.where()),
                        verdict,
                        0,
                        Duration.ZERO,
                        false),
                Optional.empty(),
                Optional.empty(),
                false,
                ObligationDecision.InSmallGroups.PENDING);
    }

    private static Verdict unknown(String why, String next) {
        return new Verdict.Unknown(why, Optional.empty(), "", next);
    }
}
