package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.Spec.Claim;
import dev.earshot.verifier.prove.obligation.results.ClaimsOnOutputs;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the verdicts have found out about told results. The notes of a report put it into words. */
public sealed interface ResultFinding {
    /**
     * The specification rules telling out.
     *
     * @param proved the names of the claims that are proved of the lock-step runs
     * @param onOutputs empty if the output cannot be read
     */
    record NotTold(Set<String> proved, Optional<ClaimsOnOutputs> onOutputs) implements ResultFinding {}

    /**
     * No result is told, since a run shows that it would break a claim.
     *
     * @param unproved the claims that are not proved of told results
     */
    record Harmful(List<String> unproved) implements ResultFinding {}

    /**
     * Results are told.
     *
     * @param required the claims that must hold of told results
     * @param restated the names of those that do, and read a result
     */
    record Told(List<? extends Claim<?>> required, List<String> restated) implements ResultFinding {}
}
