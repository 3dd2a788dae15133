package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.explore.independence.TranslationCache;
import dev.earshot.verifier.pipeline.advice.TerminationDiagnoses;
import dev.earshot.verifier.pipeline.crosscheck.CheckResults;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.crosscheck.ProofsToCheck;
import dev.earshot.verifier.pipeline.crosscheck.ProvedClaims;
import dev.earshot.verifier.pipeline.crosscheck.ReadProtocol;
import dev.earshot.verifier.pipeline.crosscheck.ReadingValidation;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.TerminationHelp;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.pipeline.verdicts.ProofGate;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The work behind a verifier. To see how a verdict is made, read {@link VerificationPipeline} and {@link ProofGate}. */
public final class Verifications {
    private Verifications() {}

    /** Verifies these claims, or all if none is named. */
    public static Report verify(
            Protocol<?> protocol, Set<String> claims, VerificationSetup setup, VerificationScheduler scheduler) {
        try {
            Report report = new VerificationPipeline<>(protocol, claims, remembering(protocol, setup), scheduler).run();
            traceTotal(report, scheduler);
            return report;
        } finally {
            TranslationCache.withdraw(protocol);
        }
    }

    /** The proof of derived good rounds would prove the invariants again, so even without a cache they are kept for that. */
    private static VerificationSetup remembering(Protocol<?> protocol, VerificationSetup setup) {
        return setup.help() == TerminationHelp.DERIVATION
                        && setup.store().isNone()
                        && !setup.needsCertificates()
                        && TerminationDiagnoses.lacksTermination(protocol)
                        && !ProtocolStructure.whole(protocol).isSequence()
                ? setup.with(ProofStore.inMemory())
                : setup;
    }

    private static void traceTotal(Report report, VerificationScheduler scheduler) {
        Attempt.Result result = switch (report.exitCode()) {
            case 0 -> Attempt.Result.PROVED;
            case 1 -> Attempt.Result.REFUTED;
            default -> Attempt.Result.UNKNOWN;
        };
        scheduler
                .attempts()
                .at(Attempt.Stage.VERIFICATION)
                .add(Attempt.Kind.TOTAL, "", "", result, scheduler.meter().spent());
    }

    /** Compares a reading with the running code, and returns what that left open. */
    public static List<String> validate(
            Protocol<?> protocol, Reading reading, VerificationSetup setup, VerificationScheduler scheduler) {
        return ReadingValidation.gaps(
                new ReadProtocol<>(protocol, reading, new VerificationServices(setup, scheduler)));
    }

    /** Runs the cross-checks for a proof of all claims that was made elsewhere, and tells whether it may be reported. */
    public static boolean admitsProofOfAll(
            Protocol<?> protocol, VerificationSetup setup, VerificationScheduler scheduler) {
        Reading reading = setup.reader().read(protocol);
        if (reading.system().isEmpty()) {
            return false;
        }
        try {
            CheckResults checked =
                    checkedAsProved(new ReadProtocol<>(protocol, reading, new VerificationServices(setup, scheduler)));
            return !ProofGate.admit(List.of(), checked).areProofsWithheld();
        } finally {
            TranslationCache.withdraw(protocol);
        }
    }

    /** Every row, as if all claims were proved. The bounded check of the other proof's obligations is its maker's duty. */
    private static <P extends RoundProcess<?, ?>> CheckResults checkedAsProved(ReadProtocol<P> subject) {
        ProofProblem<P> problem = subject.problemOf(subject.simplified());
        ProvedClaims claims = ProvedClaims.all(problem.system());
        CrossCheckRunner checks = new CrossCheckRunner(subject);
        checks.startOnObligations(problem);
        checks.startOnProofs(problem, claims);
        RunSearches<?> runs = problem.searches(problem.system(), subject.services(), (claim, run) -> {});
        runs.exploreUpTo(runs.open(), Integer.MAX_VALUE);
        return checks.await(new ProofsToCheck(
                problem,
                new ObligationDecisions(Map.of(), true),
                claims,
                List.of(),
                runs.broken(),
                any -> true,
                Optional.empty()));
    }
}
