package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import java.util.EnumMap;
import java.util.Map;

/**
 * Runs every row of {@link RequiredCheck} for one verification. The {@code start} methods let checks begin beside the
 * proofs; {@link #await} does all that has not begun. For one thread.
 */
public final class CrossCheckRunner {
    private final Map<RequiredCheck, CrossCheck> checks = new EnumMap<>(RequiredCheck.class);
    private final VerificationScheduler scheduler;

    /** Checks that have not begun. */
    public CrossCheckRunner(ReadProtocol<?> subject) {
        this.scheduler = subject.scheduler();
        for (RequiredCheck row : RequiredCheck.values()) {
            checks.put(row, row.of(subject));
        }
    }

    /** Queues the checks that need only what was read. */
    public void startOnReading() {
        checks.values().forEach(CrossCheck::startOnReading);
    }

    /** Queues the checks of the reading, with those of this system's obligations. */
    public void startOnObligations(ProofProblem<?> problem) {
        startOnReading();
        checks.values().forEach(check -> check.startOnObligations(problem));
    }

    /** Queues the checks that try these claims on the real code. */
    public void startOnProofs(ProofProblem<?> problem, ProvedClaims claims) {
        checks.values().forEach(check -> check.startOnProofs(problem, claims));
    }

    /**
     * Completes the checks in the order of the table, until one contradicts the proofs.
     *
     * @throws dev.earshot.specs.ProtocolException if an engine refuses to run the protocol
     */
    public CheckResults await(ProofsToCheck proofs) {
        Map<RequiredCheck, CheckResult> results = new EnumMap<>(RequiredCheck.class);
        CheckCoverage coverage = new CheckCoverage();
        for (Map.Entry<RequiredCheck, CrossCheck> row : checks.entrySet()) {
            CheckResult result = resultOf(row.getValue(), proofs, coverage);
            results.put(row.getKey(), result);
            if (result instanceof CheckResult.Contradicted) {
                break;
            }
        }
        return new CheckResults(results, scheduler.isCancelled(), coverage);
    }

    static CheckResult resultOf(CrossCheck check, ProofsToCheck proofs, CheckCoverage coverage) {
        try {
            return check.await(proofs, coverage);
        } catch (AssertionError fault) {
            return new CheckResult.Contradicted(fault);
        }
    }

    /** The error to report for one that has ended the verification: a misreading, if there is one, is its cause. */
    public AssertionError causeOf(AssertionError error) {
        try {
            startOnReading();
            checks.values().forEach(CrossCheck::awaitStarted);
            return error;
        } catch (AssertionError misreading) {
            return misreading;
        }
    }
}
