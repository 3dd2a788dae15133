package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.RoundProcess;

/**
 * Advises the author on open claims while the search goes on.
 *
 * @param <P> the processes
 */
@FunctionalInterface
public interface EarlyAdviser<P extends RoundProcess<?, ?>> {
    /**
     * Shows the advice.
     *
     * @return whether further invariants prove all claims, so that a search for runs is in vain; the claims stay open
     */
    boolean advise(ProofAttempt<P> attempt);
}
