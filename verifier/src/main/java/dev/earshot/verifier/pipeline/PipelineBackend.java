package dev.earshot.verifier.pipeline;

import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.VerificationBackend;
import dev.earshot.verifier.attempts.Attempt;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.tracing.AssignmentLocator;
import dev.earshot.verifier.counterexample.runs.RunSearches;
import dev.earshot.verifier.independence.TranslationCache;
import dev.earshot.verifier.pipeline.crosscheck.CheckResults;
import dev.earshot.verifier.pipeline.crosscheck.CrossCheckRunner;
import dev.earshot.verifier.pipeline.crosscheck.ProofsToCheck;
import dev.earshot.verifier.pipeline.crosscheck.ProvedClaims;
import dev.earshot.verifier.pipeline.crosscheck.ReadProtocol;
import dev.earshot.verifier.pipeline.crosscheck.ReadingValidation;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.session.VerificationScheduler;
import dev.earshot.verifier.store.TaskResultCache;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The service behind every verifier. It runs a {@link VerificationPipeline}. */
public final class PipelineBackend implements VerificationBackend {
    /** For the service loader. */
    public PipelineBackend() {}

    @Override
    public Report verify(
            Protocol<?> protocol,
            Set<String> claims,
            VerificationBackend.Setup setup,
            VerificationScheduler scheduler) {
        try {
            Report report = new VerificationPipeline<>(protocol, claims, setup, scheduler).run();
            traceTotal(report, scheduler);
            return report;
        } finally {
            TranslationCache.withdraw(protocol);
        }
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

    @Override
    public List<String> validate(
            Protocol<?> protocol, Reading reading, VerificationBackend.Setup setup, VerificationScheduler scheduler) {
        TaskResultCache results = VerificationPipeline.results(setup, scheduler);
        return ReadingValidation.gaps(new ReadProtocol<>(protocol, reading, setup, results, scheduler));
    }

    @Override
    public boolean admitsProofOfAll(
            Protocol<?> protocol, VerificationBackend.Setup setup, VerificationScheduler scheduler) {
        Reading reading = setup.reader().read(protocol);
        if (reading.system().isEmpty()) {
            return false;
        }
        TaskResultCache results = VerificationPipeline.results(setup, scheduler);
        try {
            CheckResults checked = checkedAsProved(new ReadProtocol<>(protocol, reading, setup, results, scheduler));
            return !ProofGate.admit(List.of(), checked).areProofsWithheld();
        } finally {
            TranslationCache.withdraw(protocol);
        }
    }

    @Override
    public List<Place> linesOfAssignment(Protocol<?> protocol, Schedule schedule, Pid process, int field) {
        return AssignmentLocator.find(protocol, schedule, process, field).stream()
                .map(Place::of)
                .distinct()
                .toList();
    }

    /** Every row, as if all claims were proved. The bounded check of the other proof's obligations is its maker's duty. */
    private static <P extends RoundProcess<?, ?>> CheckResults checkedAsProved(ReadProtocol<P> subject) {
        ObligationContext<P> context = new ObligationContext<>(
                subject.protocol(),
                subject.asRead(),
                subject.simplified(),
                subject.code(),
                subject.results(),
                subject.scheduler(),
                subject.setup());
        ProvedClaims claims = ProvedClaims.all(context.system);
        CrossCheckRunner checks = new CrossCheckRunner(subject);
        checks.startOnObligations(context);
        checks.startOnProofs(context, claims);
        RunSearches<?> runs = context.searches(context.system, (claim, run) -> {});
        runs.exploreUpTo(runs.open(), Integer.MAX_VALUE);
        return checks.await(new ProofsToCheck(
                context,
                new ObligationDecisions(Map.of()),
                claims,
                List.of(),
                runs.broken(),
                any -> true,
                Optional.empty()));
    }
}
