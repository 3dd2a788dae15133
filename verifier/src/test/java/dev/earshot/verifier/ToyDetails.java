package dev.earshot.verifier;

import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.verdict.ReportNotes;
import dev.earshot.verifier.verdict.TerminationAnswers;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The details of reports that tests put together. The kind of a claim tells whether an author has stated it. */
public final class ToyDetails {
    private ToyDetails() {}

    public static ReportDetails of(List<ClaimReport> claims, List<String> notes) {
        ClaimStatusTable stated = ClaimStatusTable.empty();
        for (ClaimReport claim : claims) {
            Stream.of(ClaimStatusTable.Kind.values())
                    .filter(kind -> kind.id().equals(claim.kind()))
                    .forEach(kind -> stated.add(claim.name(), kind));
        }
        Set<String> goals = claims.stream()
                .filter(claim -> Set.of("property", "step").contains(claim.kind()))
                .map(ClaimReport::name)
                .collect(Collectors.toSet());
        return new ReportDetails(
                ReportNotes.of(notes),
                stated.entries(),
                Set.of(),
                Map.of(),
                goals,
                Set.of(),
                Set.of(),
                List.of(),
                "NOTHING CLAIMED  Silent has no claims, so nothing was verified; give dev.earshot.specs.toy.ToyOneThirdRule a nested Specification",
                Optional.empty(),
                List.of(),
                TerminationAnswers.NONE,
                Map.of());
    }
}
