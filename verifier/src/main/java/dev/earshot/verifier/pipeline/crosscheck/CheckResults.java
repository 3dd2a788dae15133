package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.verdict.ReportNotes;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The results of the cross-checks of one verification.
 *
 * @param byCheck in the order of the table; the rows after a contradiction have no result
 * @param wasCancelled whether a cancellation may have cut a check short, whatever its result says
 */
public record CheckResults(Map<RequiredCheck, CheckResult> byCheck, boolean wasCancelled, CheckCoverage coverage) {
    /** Copies the map. */
    public CheckResults {
        byCheck = Collections.unmodifiableMap(new TreeMap<>(byCheck));
    }

    /** The first contradiction, if there is one. */
    public Optional<CheckResult.Contradicted> contradiction() {
        return byCheck.values().stream()
                .filter(CheckResult.Contradicted.class::isInstance)
                .map(CheckResult.Contradicted.class::cast)
                .findFirst();
    }

    /** The rows of the table that have no result. */
    public List<RequiredCheck> missing() {
        return Stream.of(RequiredCheck.values())
                .filter(check -> !byCheck.containsKey(check))
                .toList();
    }

    /** What the report says of the checks that have this target. */
    public ReportNotes notes(RequiredCheck.Target target) {
        return byCheck.entrySet().stream()
                .filter(each -> each.getKey().target() == target)
                .map(each -> notes(each.getKey(), each.getValue()))
                .reduce(ReportNotes.NONE, ReportNotes::and);
    }

    private static ReportNotes notes(RequiredCheck check, CheckResult result) {
        if (result instanceof CheckResult.Partial partial
                && partial.notes().all().isEmpty()) {
            String name = check.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            return new ReportNotes(
                    List.of(),
                    Set.of(),
                    List.of("the cross-check \"" + name + "\" left something out: " + partial.reason()));
        }
        return result.notes();
    }
}
