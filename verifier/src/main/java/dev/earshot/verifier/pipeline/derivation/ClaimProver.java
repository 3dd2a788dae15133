package dev.earshot.verifier.pipeline.derivation;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Verdict;
import java.util.Optional;

/** Verifies one termination of an edited protocol, within a limit on effort. */
@FunctionalInterface
public interface ClaimProver {
    /**
     * The final verdict on the claim.
     *
     * @param needs what its good rounds need on a stable network, if it is proved
     */
    record Result(Verdict verdict, Optional<LivenessRequirements> needs) {}

    /** Verifies the termination of this name. It is proved only if all invariants are. */
    Result verify(Protocol<?> protocol, String termination, long units);
}
