package dev.earshot.verifier.pipeline;

import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.Proofs.Decision;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The verdicts, the runs that they met, and what a reader should know besides. */
record Verdicts(
        Map<ProofObligation, Decision> decided,
        List<ClaimReport> claims,
        List<Report.Explored> explored,
        ReportNotes notes,
        Lemmas lemmas,
        Optional<String> open) {
    /** The same, where inference has left the goal of this claim open. */
    Verdicts leaving(Optional<String> claim) {
        return new Verdicts(decided, claims, explored, notes, lemmas, claim);
    }
}
