package dev.earshot.verifier.verdict;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;

/** Verifications with few validation cases. */
final class QuickVerification {
    private QuickVerification() {}

    static Report verified(Protocol<?> protocol) {
        return ToyBudget.verifier(50).verify(protocol);
    }

    static ClaimReport claim(Report report, String name) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
