package dev.earshot.verifier.pipeline.advice;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.termination.SmallGroups;
import dev.earshot.verifier.explore.termination.TerminationFindings;
import dev.earshot.verifier.explore.termination.TerminationWording;
import dev.earshot.verifier.explore.termination.Trial;
import dev.earshot.verifier.pipeline.derivation.ClaimProver;
import dev.earshot.verifier.pipeline.derivation.DerivedTermination;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Says of each refuted termination whether more good rounds would help. It searches the small groups, and verifies the
 * number of repetitions that they need for all n. Where other conditions are needed, or no termination is claimed, it has good rounds derived. It begins when the verdicts are final, and changes none.
 *
 * @param <P> the processes
 */
@NullMarked
public final class TerminationDiagnoses<P extends RoundProcess<?, ?>> {
    /** The kinds of claims on which no proof of a termination rests. */
    private static final Set<String> BESIDE = Set.of("termination", "tolerance", "reachable", "majority");

    private final ProofProblem<P> problem;
    private final VerificationServices services;
    private final Optional<ClaimProver> prover;
    private final BiFunction<Protocol<P>, String, Optional<Verdict>> verifier;

    /**
     * @param verifier gives the final verdict on one claim of an edited protocol
     * @param prover empty if nothing is derived
     */
    public TerminationDiagnoses(
            ProofProblem<P> problem,
            VerificationServices services,
            BiFunction<Protocol<P>, String, Optional<Verdict>> verifier,
            Optional<ClaimProver> prover) {
        this.problem = problem;
        this.services = services;
        this.prover = prover.filter(any -> services.runs(OptionalStep.GOOD_ROUND_SEARCH));
        this.verifier = verifier;
    }

    /** Whether agreement is claimed, and no termination. */
    public static boolean lacksTermination(Protocol<?> protocol) {
        return protocol.spec().terminations().isEmpty()
                && !protocol.spec().agreements().isEmpty();
    }

    /**
     * The answers on each refuted termination among these claims; none if the verification is cancelled meanwhile.
     *
     * @param areAll whether these are all claims, so that a missing termination gets an answer too
     */
    public TerminationAnswers of(List<ClaimReport> claims, boolean areAll) {
        // every proof would rest on a claim that is false, or on the lemmas that it has left unexamined
        boolean maySucceed =
                claims.stream().allMatch(claim -> claim.verdict().isGood() || BESIDE.contains(claim.kind()));
        TerminationAnswers answers = TerminationAnswers.NONE;
        if (areAll && maySucceed && prover.isPresent() && lacksTermination(problem.protocol())) {
            services.progress().deriving(services.budget()::percentLeft);
            answers = DerivedTermination.ofDeciding(problem, services, prover.get());
        }
        for (GoodPhases<P> phases : problem.protocol().spec().terminations()) {
            for (ClaimReport claim : claims) {
                if (claim.name().equals(phases.name()) && claim.verdict() instanceof Verdict.Refuted refuted) {
                    TerminationDiagnosis diagnosis = of(phases, refuted.trace(), maySucceed);
                    answers =
                            answers.and(maySucceed ? withDerived(phases, diagnosis) : TerminationAnswers.of(diagnosis));
                }
            }
        }
        return services.scheduler().isCancelled() ? TerminationAnswers.NONE : answers;
    }

    /** The derivation has other starts than the diagnosis, and so may find a run that blocks where that has not. */
    private TerminationAnswers withDerived(GoodPhases<P> phases, TerminationDiagnosis diagnosis) {
        if (prover.isEmpty()
                || !diagnosis.callsForOtherConditions()
                || services.scheduler().isCancelled()) {
            return TerminationAnswers.of(diagnosis);
        }
        services.progress().deriving(services.budget()::percentLeft);
        TerminationAnswers found = DerivedTermination.of(problem, services, phases, prover.get());
        if (!found.derived().isEmpty()) {
            return new TerminationAnswers(
                    List.of(diagnosis.advising(TerminationWording.toUseDerived(
                            diagnosis, found.derived().get(0)))),
                    found.derived());
        }
        TerminationDiagnosis other = found.diagnoses().get(0);
        boolean blocksAlways = other.answer() == TerminationDiagnosis.Answer.BLOCKS
                && other.crashed().isEmpty();
        return TerminationAnswers.of(
                blocksAlways ? other : diagnosis.advising(TerminationWording.withoutDerived(diagnosis)));
    }

    private TerminationDiagnosis of(GoodPhases<P> phases, Trace refutation, boolean maySucceed) {
        if (!services.runs(OptionalStep.GOOD_ROUND_SEARCH)) {
            return TerminationDiagnosis.undecided(phases.name(), "a quick check does not search", "verify it in full");
        }
        services.progress().diagnosing(phases.name());
        TerminationFindings findings = new TerminationFindings(
                phases, !problem.instances().parameters().isEmpty());
        try {
            search(findings);
        } catch (ProtocolException | IllegalArgumentException e) {
            return TerminationDiagnosis.undecided(
                    phases.name(), String.valueOf(e.getMessage()), TerminationWording.BY_HAND);
        }
        findings.addRefutation(refutation);

        // a sequence takes the proof of a termination from its part, where the edit belongs
        boolean isTried = maySucceed
                && findings.times().isPresent()
                && !ProtocolStructure.whole(problem.protocol()).isSequence()
                && !services.scheduler().isCancelled();
        return findings.diagnosis(isTried ? trial(problem.protocol(), phases, findings, verifier) : new Trial.None());
    }

    private void search(TerminationFindings findings) {
        int least = problem.session().groups().least();
        for (int n = least; n <= Math.max(least, SmallGroups.LARGEST); n++) {
            List<Protocol<P>> instances = problem.instances().among(n);
            ExplorationOptions options = SmallGroups.options(
                    n, services.options().states(), instances.size(), services.scheduler()::isCancelled);
            for (Protocol<P> instance : instances) {
                if (findings.isSettled() || services.scheduler().isCancelled()) {
                    return;
                }
                findings.search(instance, options);
            }
        }
    }

    /** A run that breaks the claim of an earlier good round says nothing of the goal, so the trial goes on without that claim. */
    static <P extends RoundProcess<?, ?>> Trial trial(
            Protocol<P> stated,
            GoodPhases<P> phases,
            TerminationFindings findings,
            BiFunction<Protocol<P>, String, Optional<Verdict>> verifier) {
        List<String> dropped = findings.falseClaims();
        Protocol<P> edited = stated.withClaims(spec -> {
            spec.include(stated.spec(), any -> true);
            spec.restate(phases.name(), findings.times().orElseThrow(), dropped);
        });
        Verdict verdict = verifier.apply(edited, phases.name()).orElse(null);
        if (verdict instanceof Verdict.Proved proved) {
            return new Trial.Proved("for " + proved.reach());
        }
        if (!(verdict instanceof Verdict.Refuted refuted)) {
            return new Trial.Open();
        }
        String broken = refuted.trace().violation().orElseThrow().claim();
        if (broken.equals(phases.nameOf(phases.links().get(phases.links().size() - 1)))) {
            return new Trial.Refuted(refuted.trace().schedule().n());
        }
        findings.addFalseClaim(broken, findings.times().orElseThrow());
        return findings.falseClaims().equals(dropped) ? new Trial.Open() : trial(stated, phases, findings, verifier);
    }
}
