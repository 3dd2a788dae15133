package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.validation.PremiseCheck;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Runs a {@link PremiseCheck} on the obligations of each system that the verification works on.
 *
 * @param <P> the processes
 */
final class PremiseCrossCheck<P extends RoundProcess<?, ?>> implements CrossCheck {
    private final ReadProtocol<P> subject;
    private final Map<RoundSystem, Future<Integer>> tasks = new LinkedHashMap<>();

    PremiseCrossCheck(ReadProtocol<P> subject) {
        this.subject = subject;
    }

    @Override
    public void startOnObligations(ProofProblem<?> problem) {
        tasks.computeIfAbsent(
                problem.system(), any -> subject.scheduler().later("validation of the premises", () -> steps(problem)));
    }

    private int steps(ProofProblem<?> problem) {
        List<ProofObligation> obligations = Stream.concat(
                        problem.obligations().stream(), Obligations.settled(problem.system()).keySet().stream())
                .toList();
        PremiseCheck<P> check = new PremiseCheck<>(
                subject.protocol(), subject.asRead(), subject.simplified(), problem.system(), obligations);
        return check.stored(
                subject.results(),
                subject.code(),
                subject.options().validationSeed(),
                subject.options().validationCases(),
                subject.scheduler()::isCancelled);
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        startOnObligations(proofs.problem());
        awaitStarted();
        boolean isTried = tasks.values().stream().allMatch(task -> Workers.result(task) > 0);
        return isTried
                ? new CheckResult.Passed(ReportNotes.NONE)
                : CheckResult.skipped("no step was executed: there are no cases, or constructors reject their values");
    }

    @Override
    public void awaitStarted() {
        tasks.values().forEach(Workers::result);
    }
}
