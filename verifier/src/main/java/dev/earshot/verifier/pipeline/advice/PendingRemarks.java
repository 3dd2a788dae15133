package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.OmittedRounds;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.search.EarlyAdviser;
import dev.earshot.verifier.pipeline.search.ProofAttempt;
import dev.earshot.verifier.pipeline.search.SystemProofs;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.verdicts.ClaimVerdicts;
import dev.earshot.verifier.pipeline.verdicts.ProofGate;
import dev.earshot.verifier.pipeline.verdicts.ProvisionalVerdicts;
import dev.earshot.verifier.prove.session.BranchReachabilityNotes;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The advice and the notes of one verification. No proof depends on them, so they wait until the verdicts have passed the
 * gate, unless the search asks for advice earlier. For one thread.
 *
 * @param <P> the processes
 */
public final class PendingRemarks<P extends RoundProcess<?, ?>> {
    /** Advice that was given before the costly searches, kept so that it is not worked out twice. */
    private record Early(SystemProofs<?> on, OpenClaimAdvice advice) {
        boolean fits(SystemProofs<?> proofs, List<ClaimReport> claims) {
            return on.problem().equals(proofs.problem())
                    && on.unproved().equals(proofs.unproved())
                    && advice.fits(claims);
        }
    }

    private final VerificationServices services;
    private final List<ClosingRule> rules;
    private final Optional<OutputReading> output;
    private Optional<Early> early = Optional.empty();
    private Optional<BranchReachabilityNotes> branches = Optional.empty();

    /** @param output empty if it cannot be read */
    public PendingRemarks(VerificationServices services, List<ClosingRule> rules, Optional<OutputReading> output) {
        this.services = services;
        this.rules = rules;
        this.output = output;
    }

    /** As {@link EarlyAdviser#advise}. */
    public boolean adviseEarly(ProofAttempt<P> attempt) {
        SystemProofs<P> first = attempt.firstProofs();
        List<ClaimReport> claims = ClaimVerdicts.withoutRuns(first.problem(), first.decisions());
        OpenClaimAdvice advice = new OpenClaimAdvice(claims, first.problem(), services, first.decisions());
        early = Optional.of(new Early(attempt.proofs(), advice));
        return during(Attempt.Stage.ADVICE, () -> {
                    advice.giveEarly(claims, this::show);
                    return advice;
                })
                .lacksOnlyInvariants();
    }

    private void show(ClaimReport advised) {
        if (!services.scheduler().isCancelled()) {
            services.progress().advised(advised);
        }
    }

    /** Queues the search for branches that cannot be taken. Those of a sequence are told with its parts. */
    public void startOn(SystemProofs<P> proofs) {
        ProofProblem<P> problem = proofs.problem();
        if (services.runs(OptionalStep.BRANCH_NOTES)
                && problem.system().settled().isEmpty()
                && proofs.isAllProved()
                && !problem.obligations().isEmpty()) {
            branches = Optional.of(new BranchReachabilityNotes(
                    problem.session(), services.options().proving(), services.results(), services.scheduler()));
        }
    }

    /** The claims that get advice, each with its diagnosis and next step. */
    public List<ClaimReport> advised(ProofAttempt<P> attempt, ProvisionalVerdicts verdicts) {
        if (services.scheduler().isCancelled()) {
            return List.of();
        }
        List<ClaimReport> claims = verdicts.ofLockstep();
        return during(Attempt.Stage.ADVICE, () -> {
            OpenClaimAdvice advice = early.filter(it -> it.fits(attempt.proofs(), claims))
                    .map(Early::advice)
                    .orElseGet(() -> newAdvice(attempt.proofs(), claims));
            return claims.stream()
                    .filter(claim -> !verdicts.unexamined().contains(claim.name()))
                    .filter(claim -> attempt.runs().withUnscheduled(claim).equals(claim))
                    .filter(claim -> ProofGate.isOpen(claim.verdict()))
                    .map(advice::advised)
                    .toList();
        });
    }

    private OpenClaimAdvice newAdvice(SystemProofs<P> proofs, List<ClaimReport> claims) {
        OpenClaimAdvice advice = new OpenClaimAdvice(claims, proofs.problem(), services, proofs.decisions());
        proofs.openGoal()
                .ifPresent(goal ->
                        claims.forEach(claim -> OpenGoalAdvice.of(proofs.problem(), services.options(), goal, claim)
                                .ifPresent(advice::adopt)));
        return advice;
    }

    /** On the specification, on the branches of the code, on what was searched, on results, and on likely slips. */
    public ReportNotes notes(ProofAttempt<P> attempt, ProvisionalVerdicts verdicts) {
        SystemProofs<P> proofs = attempt.proofs();
        ProofProblem<P> problem = proofs.problem();
        ResultNotes results = new ResultNotes(problem, output);
        return ReportNotes.of(SpecificationNotes.of(problem.system(), proofs.decisions()))
                .and(branches.map(it ->
                                it.await(place -> services.setup().reader().source(problem.protocol(), place)))
                        .orElse(ReportNotes.NONE))
                .and(attempt.notes())
                .and(during(
                        Attempt.Stage.TOLD_RESULTS,
                        () -> verdicts.onResults().stream()
                                .map(results::of)
                                .reduce(ReportNotes.NONE, ReportNotes::and)))
                .and(slips(proofs));
    }

    private List<String> slips(SystemProofs<P> proofs) {
        Protocol<P> protocol = proofs.problem().protocol();
        List<String> slips = new ArrayList<>(OmittedRounds.of(protocol.type(), protocol.rounds()));
        if (proofs.isAllProved() && services.runs(OptionalStep.MISSING_DECISION_NOTE)) {
            output.flatMap(it -> MissingDecision.note(proofs.problem(), services, it))
                    .ifPresent(slips::add);
        }
        if (proofs.isAllProved() && services.runs(OptionalStep.IDLE_ROUND_NOTES)) {
            slips.addAll(IdleRoundNotes.of(protocol, rules));
        }
        return slips;
    }

    private <R> R during(Attempt.Stage stage, Supplier<R> work) {
        return services.scheduler().attempts().during(stage, work);
    }
}
