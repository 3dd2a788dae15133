package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.TableRow;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Raises a doubt if the rows of a table differ in their words. They may then be different things: metrics, the figures
 * of a summary, or replies and timeouts. Digits do not count, so that {@code probe 7} and {@code probe 8} are alike.
 */
@NullMarked
final class RowLabels {
    private static final Set<String> NO_VALUE = Set.of("na", "nan", "null");
    private static final Pattern OUTCOME =
            Pattern.compile("(.* )?(status|code|success|ok|error|failed|lost|timeout|timed out)");

    private final DelayFileOptions options;
    private final Set<Integer> explained;

    /** The columns whose digits count, as in the status 200 or 504. */
    private final Set<Integer> outcomes;

    private @Nullable TableRow first;
    private boolean isSettled;

    /** @param used the columns that the reader knows the meaning of */
    RowLabels(ColumnLayout columns, DelayFileOptions options, Set<Integer> used) {
        DelayColumnChooser chooser = new DelayColumnChooser(columns);
        this.options = options;
        this.isSettled = options.metric().isPresent();
        this.explained = new HashSet<>(used);
        this.outcomes = IntStream.range(0, columns.width())
                .filter(column -> OUTCOME.matcher(LabelMatcher.words(columns.name(column)))
                                .matches()
                        || hasCodes(columns, column))
                .boxed()
                .collect(Collectors.toSet());
        columns.numeric().stream().filter(it -> !outcomes.contains(it)).forEach(explained::add);
        IntStream.range(0, columns.width())
                .filter(column -> chooser.namesPosition(column)
                        || MetricRowFilter.namesPlacesOrUnits(columns.name(column))
                        || TimestampParser.isTimestamp(columns.cells(column).get(0)))
                .forEach(explained::add);
    }

    /** Whether a column without a name has a few small whole numbers, as the number of a series or a flag does. */
    private static boolean hasCodes(ColumnLayout columns, int column) {
        List<String> cells = columns.cells(column);
        int distinct = Set.copyOf(cells).size();
        return columns.name(column).isEmpty()
                && cells.stream().allMatch(cell -> cell.matches("[0-9]{1,6}"))
                && distinct <= Math.max(2, cells.size() / 4)
                && distinct <= cells.size() / 2;
    }

    /** Compares a row that has a delay with the first one. */
    void add(TableRow row) {
        if (first == null) {
            first = row;
        }
        for (int column = 0; !isSettled && column < Math.max(row.width(), first.width()); column++) {
            String one = first.cell(column);
            String other = row.cell(column);
            if (!one.equals(other)
                    && !explained.contains(column)
                    && (outcomes.contains(column) || !areAlike(one, other))) {
                isSettled = true;
                options.doubt("line " + first.line() + " has " + shown(one) + " where line " + row.line() + " has "
                        + shown(other) + "; add the option 'metric LABEL' to take the rows with one label, or"
                        + " 'metric all' if all rows are delays");
            }
        }
    }

    private static boolean areAlike(String one, String other) {
        // the first comparison is quick, and decides for numbered labels
        return letters(one).equals(letters(other)) || words(one).equals(words(other));
    }

    private static String words(String cell) {
        String words = letters(LabelMatcher.key(cell));
        return NO_VALUE.contains(words) ? "" : words;
    }

    private static String letters(String cell) {
        StringBuilder letters = new StringBuilder();
        cell.codePoints().filter(Character::isLetter).forEach(letters::appendCodePoint);
        return letters.toString();
    }

    private static String shown(String cell) {
        return cell.isEmpty() ? "no label" : "'" + CellNumberParser.shorten(cell) + "'";
    }
}
