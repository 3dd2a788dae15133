package dev.earshot.verifier.scope;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;

/** Verifications with few validation cases. */
final class Verified {
    private Verified() {}

    static Report verified(Protocol<?> protocol) {
        return new Verifier(Options.usual().validating(50), Progress.none(), Reader.create()).verify(protocol);
    }

    static ClaimReport claim(Report report, String name) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
