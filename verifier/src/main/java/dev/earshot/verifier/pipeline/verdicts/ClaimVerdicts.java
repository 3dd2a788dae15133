package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.crosscheck.ProofsToCheck;
import dev.earshot.verifier.pipeline.crosscheck.ReadProtocol;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.results.ClaimsOnOutputs;
import dev.earshot.verifier.prove.smt.Certificate;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The way from what the search has found to the verdicts of one verification. It has three steps: {@link #withPremises}
 * before the search, {@link #derive} after it, and {@link #admit} last.
 *
 * @param <P> the processes
 */
public final class ClaimVerdicts<P extends RoundProcess<?, ?>> {
    private final ReadProtocol<P> subject;
    private final VerificationServices services;
    private final Optional<OutputReading> output;
    private final Set<String> asked;
    private final ResultPremises premises;
    private final Map<ProofObligation, Certificate> certificates;

    /**
     * @param output empty if it cannot be read
     * @param asked the claims that are verified, or none for all
     * @param certificates collects the proofs for a second solver; a sequence shares it with its parts
     */
    public ClaimVerdicts(
            ReadProtocol<P> subject,
            Optional<OutputReading> output,
            Set<String> asked,
            Map<ProofObligation, Certificate> certificates) {
        this.subject = subject;
        this.services = subject.services();
        this.output = output;
        this.asked = asked;
        this.certificates = certificates;
        Prover prover = services.scheduler().prover(services.options().proving(), Attempt.Stage.TOLD_RESULTS);
        this.premises = new ResultPremises(
                subject.protocol(),
                output.map(it -> new ClaimsOnOutputs(
                        subject.simplified(), it, sequent -> prover.glance(sequent) instanceof Outcome.Proved)));
    }

    /** The claims that were asked for, and those that their verdicts rest on; none for all. */
    public Set<String> withPremises() {
        return asked.isEmpty() || !services.runs(OptionalStep.OTHER_CLAIMS)
                ? asked
                : premises.addedTo(CrashVerdicts.withTerminations(subject.protocol(), asked), subject.simplified());
    }

    /** The verdicts that these decisions give if no run is known. They are for advice, and no report takes them. */
    public static List<ClaimReport> withoutRuns(ProofProblem<?> problem, ObligationDecisions decisions) {
        return new VerdictDerivation(problem, decisions, Map.of(), Set.of(), false).claims();
    }

    /** Derives the verdicts on lock-step runs, and carries them over to the results that users get. */
    public ProvisionalVerdicts derive(SearchFindings<P> findings, CrossCheckRunner checks) {
        ProvisionalVerdicts ofLockstep = ProvisionalVerdicts.of(findings, services, checks, this::isReported);
        if (!services.runs(OptionalStep.RESULT_VERDICTS)) {
            return ofLockstep;
        }
        return services.scheduler()
                .attempts()
                .during(
                        Attempt.Stage.TOLD_RESULTS,
                        () -> ResultVerdicts.of(
                                findings.problem(),
                                services,
                                output,
                                premises.appliedTo(ofLockstep, findings.leftOut())));
    }

    /** A claim that is taken as given has no verdict, unless a run breaks it. */
    private boolean isReported(ClaimReport claim) {
        return services.runs(OptionalStep.OTHER_CLAIMS)
                || asked.contains(claim.name())
                || claim.verdict() instanceof Verdict.Refuted;
    }

    /**
     * Adds the verdicts on crashes and on the majority, completes the cross-checks, and lets all pass the gate.
     *
     * @param provisional derived from these findings
     * @throws AssertionError if a cross-check finds a fault of Earshot
     */
    public ProofGate.FinalVerdicts admit(
            SearchFindings<P> findings, ProvisionalVerdicts provisional, CrossCheckRunner checks) {
        List<ClaimReport> claims = new ArrayList<>(findings.leftOut());
        claims.addAll(provisional.claims());
        if (services.runs(OptionalStep.CRASH_AND_MAJORITY_VERDICTS)) {
            claims.addAll(new CrashVerdicts<>(findings.problem(), services).of(claims, asked));
            subject.protocol()
                    .spec()
                    .majorityClaim()
                    .filter(any -> asked.isEmpty() || asked.contains(MajorityClaim.NAME))
                    .map(claim -> new MajorityVerdict(findings, services, claim).derive(output, certificates::put))
                    .ifPresent(claims::add);
        }
        return ProofGate.admit(claims, checks.await(toCheck(findings, provisional)));
    }

    private ProofsToCheck toCheck(SearchFindings<P> findings, ProvisionalVerdicts provisional) {
        if (services.setup().needsCertificates()) {
            certificates.putAll(findings.decisions().certificates());
        }
        return new ProofsToCheck(
                findings.problem(),
                findings.decisions(),
                provisional.proved(),
                provisional.provedIfTold(),
                findings.runs().get().broken(),
                provisional.excludesRuns(),
                services.runs(OptionalStep.SECOND_SOLVER) ? Optional.of(certificates) : Optional.empty());
    }
}
