package dev.earshot.cli.corpus;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the table's cells on effort, and on what decided an input, from the file of {@code verify --attempts}. */
final class AttemptSummary {
    /** What is tried in these stages explains or checks a verdict, and decides none. */
    private static final Set<String> LATER_STAGES = Set.of("advice", "cross-checks");

    private final List<String> header;
    private final List<List<String>> attempts;

    private AttemptSummary(List<List<String>> lines) {
        header = lines.get(0);
        attempts = lines.subList(1, lines.size());
    }

    /** The cells by column. They are empty if the verification has not begun, so that there is no file. */
    static Map<String, String> cells(Path file) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of("");
        AttemptSummary summary = new AttemptSummary(
                lines.stream().map(line -> List.of(line.split("\t", -1))).toList());
        return Map.of(
                "effort", summary.effort(),
                "strategies", summary.names("strategy", Set.of("proved", "used")),
                "searches", summary.names("search", Set.of("found")),
                "conjectures", summary.names("conjecture", Set.of("used")));
    }

    /** In millions of units. Two digits hide most of the work that a thread did before it was cancelled. */
    private String effort() {
        long units = ofKind("total").stream()
                .mapToLong(attempt -> Long.parseLong(cell(attempt, "effort")))
                .sum();
        return units == 0
                ? CorpusRow.EMPTY
                : BigDecimal.valueOf(units, 6)
                        .round(new MathContext(2))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    private String names(String kind, Set<String> results) {
        String names = ofKind(kind).stream()
                .filter(attempt -> results.contains(cell(attempt, "result")))
                .filter(attempt -> !LATER_STAGES.contains(cell(attempt, "stage")))
                .map(attempt -> cell(attempt, "name"))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? CorpusRow.EMPTY : names;
    }

    private List<List<String>> ofKind(String kind) {
        return attempts.stream()
                .filter(attempt -> cell(attempt, "kind").equals(kind))
                .toList();
    }

    private String cell(List<String> attempt, String column) {
        return attempt.get(header.indexOf(column));
    }
}
