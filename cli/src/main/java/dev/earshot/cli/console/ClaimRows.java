package dev.earshot.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Fits a printed list of claims into a terminal: a long name goes on below itself, so the places stay in one column. */
@NullMarked
final class ClaimRows {
    private static final Pattern ROW =
            Pattern.compile("  ([a-z]+) {3,}(\\S+(?: \\S+)*+) {3,}(\\S+\\.java(?::\\d+)?)(?: {3,}(\\S.*))?");

    private static final String INDENT = "  ";
    private static final String GAP = "   ";

    /** In a narrower column, a name is harder to read than in a line that is broken anywhere. */
    private static final int NARROWEST_NAME = 20;

    /** @param name with the remark that followed the place */
    private record Row(String kind, String name, String place) {}

    private ClaimRows() {}

    /** The lines, with their rows of claims laid out anew if one of those is too long. */
    static List<String> within(int width, List<String> lines) {
        if (lines.stream().noneMatch(line -> line.length() > width && row(line).isPresent())) {
            return lines;
        }
        List<Row> rows = lines.stream().flatMap(line -> row(line).stream()).toList();
        int kinds = widest(rows, Row::kind);
        int room = width - INDENT.length() - kinds - 2 * GAP.length() - widest(rows, Row::place);
        if (room < NARROWEST_NAME) {
            return lines;
        }
        int names = Math.min(room, widest(rows, Row::name));
        return lines.stream()
                .flatMap(line -> row(line).map(row -> laidOut(row, kinds, names)).orElse(List.of(line)).stream())
                .toList();
    }

    private static Optional<Row> row(String line) {
        Matcher cells = ROW.matcher(line);
        if (!cells.matches()) {
            return Optional.empty();
        }
        String remark = cells.group(4) == null ? "" : " (" + cells.group(4) + ")";
        return Optional.of(new Row(cells.group(1), cells.group(2) + remark, cells.group(3)));
    }

    private static int widest(List<Row> rows, Function<Row, String> cell) {
        return rows.stream().map(cell).mapToInt(String::length).max().orElse(0);
    }

    private static List<String> laidOut(Row row, int kinds, int names) {
        List<String> parts = Screen.betweenWords(row.name(), names, INDENT);
        List<String> lines = new ArrayList<>();
        lines.add(INDENT + padded(row.kind(), kinds) + GAP + padded(parts.get(0), names) + GAP + row.place());
        parts.stream().skip(1).forEach(part -> lines.add(INDENT + padded("", kinds) + GAP + part));
        return lines;
    }

    private static String padded(String cell, int width) {
        return cell + " ".repeat(Math.max(0, width - cell.length()));
    }
}
