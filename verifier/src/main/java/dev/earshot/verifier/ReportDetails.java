package dev.earshot.verifier;

import dev.earshot.specs.TellingStatement;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What a verification knows besides the results that a {@link Report} shows to programs.
 *
 * @param stated the claims that the author wrote
 * @param asked the selected claims; empty for all
 * @param rounds by claim, the rounds that it is limited to
 * @param goals those that {@link Goals} names
 * @param lemmasOfConsensus those that {@code Consensus.claim} adds for the proof of the others
 * @param ofComputedResults the claims that the author has excepted from told results
 * @param leftOut the code whose claims the specification leaves out
 * @param nothingClaimed what to tell an author who claims nothing
 * @param obligationWords by the name of an obligation, what people read for it
 * @hidden
 */
@Internal
@NullMarked
public record ReportDetails(
        ReportNotes notes,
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
        TerminationAnswers terminations,
        Map<String, String> obligationWords) {
    /** What people read for the obligation of this name. Those that the map lacks are named in words. */
    public String words(String obligation) {
        return obligationWords.getOrDefault(obligation, obligation);
    }

    /** The details of a verification of the protocol. */
    public static ReportDetails of(
            Protocol<?> protocol,
            Set<String> asked,
            ReportNotes notes,
            Optional<InferenceSummary> inferred,
            List<LivenessRequirements> liveness,
            TerminationAnswers terminations,
            Map<String, String> obligationWords) {
        List<ClaimStatusTable.Entry> stated =
                ClaimStatusTable.of(protocol.spec()).entries();
        Map<String, String> rounds =
                new HashMap<>(inferred.map(InferenceSummary::rounds).orElse(Map.of()));
        stated.forEach(claim -> rounds.put(claim.name(), ClaimMessages.rounds(protocol.spec(), claim.name())));
        String nothingClaimed = stated.isEmpty() ? ClaimMessages.nothingClaimed(protocol) : "";
        return new ReportDetails(
                notes,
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
                terminations,
                Map.copyOf(obligationWords));
    }
}
