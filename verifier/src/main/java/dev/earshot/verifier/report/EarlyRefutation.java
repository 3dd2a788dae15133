package dev.earshot.verifier.report;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A refutation that is printed while the verification goes on. The report that follows does not repeat its run.
 *
 * @param claim is refuted
 * @hidden
 */
@Internal
@NullMarked
public record EarlyRefutation(String protocol, ClaimReport claim) {
    /** The run that breaks the claim. */
    public Trace run() {
        return ((Verdict.Refuted) claim.verdict()).trace();
    }

    /** The claim, what is false of it, and the run as a table; ends in a newline. */
    String text(Replays replays, ReportStyle style) {
        return Explanation.of(
                new Explanation.Finding(
                        protocol + "." + claim.name(),
                        claim.name(),
                        RootCauses.where(claim),
                        claim.verdict(),
                        replays.command(claim.verdict()),
                        0,
                        Optional.empty()),
                style);
    }

    /** Whether this is the same claim, refuted by the same run. */
    public boolean isOf(ClaimReport other) {
        return other.name().equals(claim.name())
                && other.verdict() instanceof Verdict.Refuted refuted
                && refuted.trace().schedule().equals(run().schedule());
    }
}
