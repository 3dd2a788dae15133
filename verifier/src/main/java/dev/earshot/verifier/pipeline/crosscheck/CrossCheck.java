package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.pipeline.proof.ProofProblem;

/**
 * One row of {@link RequiredCheck} at work in one verification. For one thread.
 *
 * <p>The {@code start} methods only queue tasks early, for threads that the proofs leave idle. Each may be called
 * several times or not at all, since {@link #await} does all that has not been started.
 *
 * <p>Two rows have no tasks of their own, because their searches also guide the proofs. {@link SearchedRunCrossCheck}
 * and {@link BoundedCrossCheck} judge what those searches have found.
 */
interface CrossCheck {
    /** Queues the tasks that need only what was read. */
    default void startOnReading() {}

    /** Queues the tasks that need the obligations of a system. Inference adds a second system. */
    default void startOnObligations(ProofProblem<?> problem) {}

    /** Queues the tasks that need to know which claims are proved. */
    default void startOnProofs(ProofProblem<?> problem, ProvedClaims claims) {}

    /**
     * Completes the check.
     *
     * @param coverage is given the figures that reports show of this check
     * @throws AssertionError if a task finds a fault; that counts as {@link CheckResult.Contradicted}
     * @throws dev.earshot.specs.ProtocolException if an engine refuses to run the protocol
     */
    CheckResult await(ProofsToCheck proofs, CheckCoverage coverage);

    /**
     * Waits for the queued tasks of a check of the reading, in a verification that has failed. Each such check that
     * queues tasks overrides this.
     *
     * @throws AssertionError if one of them finds a fault
     */
    default void awaitStarted() {}
}
