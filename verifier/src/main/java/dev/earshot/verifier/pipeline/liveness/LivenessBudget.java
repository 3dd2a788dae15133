package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;

/**
 * The effort that the check of one termination claim may take: as much as the proofs of all obligations. The cache keeps
 * the effort of each proof, and each claim has a budget of its own, so neither the cache nor the threads change a result.
 */
public final class LivenessBudget {
    /** The budget beside a cheap proof. AlteredAte takes 3.1 million units, and a search that fails takes a million. */
    private static final long LEAST = 5_000_000;

    private LivenessBudget() {}

    /** The units for each termination among these claims. Larger budgets for proofs raise the minimum alike. */
    public static long of(List<ClaimReport> claims, Settings proving) {
        long proofs = claims.stream()
                .flatMap(claim -> claim.obligations().stream())
                .mapToLong(ObligationReport::effort)
                .sum();
        long factor = largest(proving) / largest(Settings.USUAL);
        return Math.max(proofs, LEAST * Math.max(1, factor));
    }

    private static long largest(Settings settings) {
        return settings.attempts().stream()
                .map(Settings.Attempt::effort)
                .mapToLong(Effort::perCheck)
                .max()
                .orElse(0);
    }
}
