package dev.earshot.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Fits a printed table into a terminal: the columns that do not fit continue in a table below. Each part repeats the
 * leading columns that tell the rows apart.
 */
@NullMarked
final class WideTable {
    /** A line with fewer columns is a sentence or an item of a list, which can be broken between words. */
    private static final int FEWEST_COLUMNS = 5;

    private static final Pattern GAP = Pattern.compile("(?<=\\S) {2,}+(?=\\S)");

    private final List<String> rows;

    /** The offset of each column, and then the length of the longest row. */
    private final List<Integer> starts = new ArrayList<>(List.of(0));

    /** @param rows at least one */
    WideTable(List<String> rows) {
        this.rows = rows;
        int length = rows.stream().mapToInt(String::length).max().orElseThrow();
        int indent = IntStream.range(0, length).filter(at -> !isBlank(at)).min().orElse(0);
        IntStream.range(indent + 2, length)
                .filter(at -> isBlank(at - 2) && isBlank(at - 1) && !isBlank(at))
                .forEach(starts::add);
        starts.add(length);
    }

    static boolean isRow(String line) {
        return GAP.matcher(line).results().count() + 1 >= FEWEST_COLUMNS;
    }

    /** The lines of all parts. A column that is wider than the terminal stays whole. */
    List<String> within(int width) {
        int count = starts.size() - 1;
        int keys = keyColumns(width / 2);
        int room = width - starts.get(keys);
        List<String> lines = new ArrayList<>();
        int first = keys;
        while (first < count) {
            int end = first + 1;
            while (end < count && starts.get(end + 1) - starts.get(first) <= room) {
                end++;
            }
            if (!lines.isEmpty()) {
                lines.add("");
            }
            for (String row : rows) {
                lines.add((cells(row, 0, keys) + cells(row, first, end)).stripTrailing());
            }
            first = end;
        }
        return lines;
    }

    /** How many leading columns tell the rows apart, as far as they fit the width. The last column is never one. */
    private int keyColumns(int width) {
        int keys = 0;
        while (keys + 2 < starts.size() && starts.get(keys + 1) <= width && !tellsRowsApart(keys)) {
            keys++;
        }
        return keys;
    }

    private boolean tellsRowsApart(int keys) {
        return rows.stream().map(row -> cells(row, 0, keys)).distinct().count() == rows.size();
    }

    private String cells(String row, int first, int end) {
        int to = starts.get(end);
        return (row + " ".repeat(Math.max(0, to - row.length()))).substring(starts.get(first), to);
    }

    private boolean isBlank(int at) {
        return rows.stream().allMatch(row -> at >= row.length() || row.charAt(at) == ' ');
    }
}
