package dev.earshot.verifier.counterexample;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.account.ClaimStatus;
import dev.earshot.specs.account.ClaimStatusTable;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.obligation.Obligations;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * What random runs show of an algorithm that the reader refuses.
 *
 * @param runs by claim, an executed run that violates it
 * @param note what was checked
 * @hidden
 */
@Internal
@NullMarked
public record SamplingFallback(Map<String, Trace> runs, String note) {
    /** Searches for violations of these claims, or of all if none is named. */
    public static SamplingFallback search(Protocol<?> protocol, Set<String> named, BooleanSupplier cancelled) {
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        account.select(named);
        Set<String> claims = new HashSet<>(Set.of(Obligations.DEFINEDNESS));
        account.entries(ClaimStatus.NOT_CHECKED).stream()
                .filter(claim -> claim.kind() != ClaimStatusTable.Kind.REACHABLE)
                .forEach(claim -> claims.add(claim.name()));
        String unproved = "nothing is proved of code that cannot be read; ";
        try {
            SampledRuns.Result found = SampledRuns.search(protocol, claims, SampledRuns.Stage.ONLY, cancelled);
            return new SamplingFallback(
                    found.runs(),
                    unproved + "against " + (found.runs().isEmpty() ? "its" : "the other") + " claims "
                            + found.searched() + "; explore checks every run of a small group");
        } catch (ProtocolException | IllegalArgumentException e) {
            return new SamplingFallback(Map.of(), unproved + "it could not be sampled either: " + e.getMessage());
        }
    }
}
