package dev.earshot.verifier;

import dev.earshot.specs.TellingStatement;
import dev.earshot.specs.account.ClaimMessages;
import dev.earshot.specs.account.ClaimStatusTable;
import dev.earshot.specs.api.RecordAttachment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.diagnosis.TerminationDiagnosis;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What a verification knows besides the components of its {@link Report}.
 *
 * @param stated the claims that the author wrote
 * @param asked the selected claims; empty for all
 * @param rounds by claim, the rounds that it is limited to
 * @param goals those that {@link Goals} names
 * @param lemmasOfConsensus those that {@code Consensus.claim} adds for the proof of the others
 * @param ofComputedResults the claims that the author has excepted from told results
 * @param leftOut the code whose claims the specification leaves out
 * @param nothingClaimed what to tell an author who claims nothing
 */
@NullMarked
record ReportDetails(
        List<ClaimStatusTable.Entry> stated,
        Set<String> asked,
        Map<String, String> rounds,
        Set<String> goals,
        Set<String> lemmasOfConsensus,
        Set<String> ofComputedResults,
        List<String> leftOut,
        String nothingClaimed,
        Optional<InferenceSummary> inferred,
        List<LivenessRequirements> liveness,
        List<TerminationDiagnosis> terminations) {
    static ReportDetails of(
            Protocol<?> protocol,
            Set<String> asked,
            Optional<InferenceSummary> inferred,
            List<LivenessRequirements> liveness,
            List<TerminationDiagnosis> terminations) {
        List<ClaimStatusTable.Entry> stated =
                ClaimStatusTable.of(protocol.spec()).entries();
        Map<String, String> rounds =
                new HashMap<>(inferred.map(InferenceSummary::rounds).orElse(Map.of()));
        stated.forEach(claim -> rounds.put(claim.name(), ClaimMessages.rounds(protocol.spec(), claim.name())));
        String nothingClaimed = stated.isEmpty() ? ClaimMessages.nothingClaimed(protocol) : "";
        return new ReportDetails(
                stated,
                Set.copyOf(asked),
                rounds,
                Goals.of(protocol.spec()),
                ConsensusClaims.lemmas(protocol.spec()),
                Set.copyOf(protocol.spec()
                        .telling()
                        .map(TellingStatement::excepted)
                        .orElse(List.of())),
                UncheckedClaims.leftOut(protocol),
                nothingClaimed,
                inferred,
                List.copyOf(liveness),
                List.copyOf(terminations));
    }

    /** Empty for a report that a program has put together. */
    static Optional<ReportDetails> of(Report report) {
        return RecordAttachment.of(report.claims(), ReportDetails.class);
    }

    /** The claims for a report with these details. */
    List<ClaimReport> attachTo(List<ClaimReport> claims) {
        return RecordAttachment.attach(claims, this);
    }
}
