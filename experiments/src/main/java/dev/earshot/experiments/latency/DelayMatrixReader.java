package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.CellSeparator;
import dev.earshot.experiments.table.TableReader;
import dev.earshot.experiments.table.TableRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a table with a row for each sender and a column for each receiver. Its delays must form a square, or have a diagonal of zeros, so that a
 * wrong guess about titles, headers or labels is an error and not another matrix.
 */
final class DelayMatrixReader {
    private static final Pattern RECEIVERS_FIRST =
            Pattern.compile("(?i)(to|dst|dest|destination|receiver) ?\\\\ ?(from|src|source|sender)\\b.*");

    private final TableReader table;
    private final DelayFileOptions options;
    private final MatrixLayout layout;
    private final List<TableRow> rows;
    private final List<String> labels;
    private final List<String> names;
    private final int width;

    private DelayMatrixReader(TableReader table, DelayFileOptions options) {
        this.table = table;
        this.options = options;
        this.layout = new MatrixLayout(table, options);
        this.rows = layout.rows();
        this.labels = layout.labels();
        this.names = layout.names();
        this.width = layout.width();
    }

    static DelayMatrix read(TableReader table, DelayFileOptions options) {
        return PairListReader.read(table, options).orElseGet(() -> new DelayMatrixReader(table, options).read());
    }

    private DelayMatrix read() {
        if (options.column().isPresent() || options.metric().isPresent()) {
            throw new IllegalArgumentException(
                    "the option '" + (options.column().isPresent() ? "column" : "metric")
                            + "' is for a table with columns from and to; choose" + " among the places of "
                            + options.file() + " with the option 'places'");
        }
        int[] columnOf = columnOfEachRow();
        int[] kept = IntStream.range(0, columnOf.length)
                .filter(row -> columnOf[row] >= 0)
                .toArray();
        List<String> places = IntStream.of(kept)
                .mapToObj(row -> !labels.isEmpty() ? labels.get(row) : names.isEmpty() ? "p" + row : names.get(row))
                .toList();
        boolean rowsReceive = RECEIVERS_FIRST.matcher(layout.corner()).matches();
        DelayMatrix.Cells cells = (from, to) -> {
            TableRow row = rows.get(kept[rowsReceive ? to : from]);
            return new DelayMatrix.Cell(row.cell(columnOf[kept[rowsReceive ? from : to]]), row.line());
        };
        if (options.size().isEmpty() && isShifted(columnOf)) {
            throw new IllegalArgumentException(options.file()
                    + " has a 0 in every row, but not on its diagonal; put rows"
                    + " and columns in the same order, or add the option 'size " + width + "' to take it as it is");
        }
        if (options.size().isEmpty() && mayListLinks()) {
            throw new IllegalArgumentException(options.file()
                    + " may have a row for each link; if so, name its columns from, to and delay in a header, or else add the option 'size "
                    + width + "'");
        }
        return new DelayMatrix(
                places,
                places.stream().anyMatch(place -> !place.matches("p?[0-9]+")),
                cells,
                CellNumberParser.of(
                        options.decimalMark(),
                        table.separator(),
                        rows.stream()
                                .flatMap(row -> row.cells().stream())
                                .limit(100_000)
                                .toList()),
                LabelMatcher.words(layout.heading()),
                layout.unit(),
                isTriangle(cells, places.size()));
    }

    /** By name if rows and columns share names, else by position; -1 for a row that has no column. */
    private int[] columnOfEachRow() {
        Map<String, Integer> byName = new HashMap<>();
        IntStream.range(0, names.size())
                .forEach(column -> byName.putIfAbsent(LabelMatcher.key(names.get(column)), column));
        int[] named = labels.stream()
                .mapToInt(label -> byName.getOrDefault(LabelMatcher.key(label), -1))
                .toArray();
        boolean moved = byName.size() == names.size()
                && IntStream.range(0, named.length).anyMatch(row -> named[row] >= 0 && named[row] != row)
                && !(MatrixLayout.isCount(names) && MatrixLayout.isCount(labels));
        if (options.size().isPresent()) {
            int size = options.size().get();
            if (size > Math.min(width, rows.size()) || moved) {
                throw shape();
            }
            return IntStream.range(0, size).toArray();
        }
        if (labels.isEmpty() && layout.hasZeroDiagonal()) {
            return IntStream.range(0, Math.min(width, rows.size())).toArray();
        }
        boolean chosen = options.places().isPresent() && IntStream.of(named).anyMatch(column -> column >= 0);
        requireFullRows(chosen);
        if (width != rows.size() && !chosen) {
            throw shape();
        } else if (moved && !chosen && IntStream.of(named).anyMatch(column -> column < 0)) {
            throw new IllegalArgumentException("the rows and the columns of " + options.file() + " name different"
                    + " places; choose among those that are in both with the option 'places'");
        }
        if (moved || width != rows.size()) {
            return named;
        }
        unmatchedLabel()
                .ifPresent(label -> options.doubt("the row " + CellNumberParser.shorten(label)
                        + " has no column of its name in its place; give both edges the same names, or add the option 'size "
                        + width
                        + "' if the columns are in the order of the rows"));
        return IntStream.range(0, width).toArray();
    }

    /** A row that the header does not name in its place. Columns or rows that are only numbered have nothing but their order. */
    private Optional<String> unmatchedLabel() {
        if (isNumbered(labels) || (!names.isEmpty() && isNumbered(names))) {
            return Optional.empty();
        } else if (!names.isEmpty()) {
            return IntStream.range(0, labels.size())
                    .filter(i -> !hasWords(labels.get(i), names.get(i)) && !hasWords(names.get(i), labels.get(i)))
                    .mapToObj(labels::get)
                    .findFirst();
        }
        // between blanks, a header with New York cannot be split into names
        String header = String.join(" ", layout.header());
        return labels.stream().anyMatch(label -> hasWords(header, label)) && !hasWords(header, String.join(" ", labels))
                ? Optional.of(labels.get(0))
                : Optional.empty();
    }

    private static boolean isNumbered(List<String> places) {
        return places.isEmpty()
                || (places.stream().allMatch(name -> name.matches("p?[0-9]+"))
                        && MatrixLayout.isCount(places.stream()
                                .map(name -> name.replace("p", ""))
                                .toList()));
    }

    /** True of {@code EU (Ireland) eu-west-1} and {@code eu-west-1}. */
    private static boolean hasWords(String text, String part) {
        return (" " + LabelMatcher.key(text) + " ").contains(" " + LabelMatcher.key(part) + " ");
    }

    /** A row without one of its cells would shift the others, so it may end early only in a triangle or in empty cells. */
    private void requireFullRows(boolean chosen) {
        boolean lower = IntStream.range(0, rows.size()).allMatch(i -> {
            TableRow row = rows.get(i);
            return row.width() == i || (row.width() == i + 1 && !(CellNumberParser.estimate(row.cell(i)) > 0));
        });
        for (int i = 0; i < rows.size() && !lower; i++) {
            TableRow row = rows.get(i);
            boolean emptyDiagonal = i == width - 1
                    && (row.width() == i || row.width() == 0)
                    && rows.get(0).cell(0).isEmpty();
            if (row.width() < width && !emptyDiagonal && !(chosen && table.separator() != CellSeparator.BLANKS)) {
                throw new IllegalArgumentException(table.where(row) + " has "
                        + LabelMatcher.count(row.width(), "number")
                        + "; there is one for each of p0 to p" + (width - 1)
                        + (labels.isEmpty() ? "" : ", unless the option 'places' chooses among them")
                        + (i == 0 && row.width() == 1 ? "; if this is a triangle, write 0 on its diagonal" : ""));
            }
        }
    }

    /** Whether the delays from each place to itself seem to stand elsewhere than on the diagonal. */
    private boolean isShifted(int[] columnOf) {
        return IntStream.range(0, columnOf.length)
                        .anyMatch(i -> columnOf[i] >= 0
                                && CellNumberParser.estimate(rows.get(i).cell(columnOf[i])) > 0)
                && rows.stream()
                        .allMatch(row -> row.cells().stream()
                                        .filter(cell -> CellNumberParser.estimate(cell) == 0)
                                        .count()
                                == 1);
    }

    /** Whether the first two columns can number the ends of links, and the diagonal is neither constant nor least. */
    private boolean mayListLinks() {
        int size = rows.size();
        List<String> ends = rows.stream()
                .flatMap(row -> Stream.of(row.cell(0), row.cell(1)))
                .distinct()
                .toList();
        return size > 2
                && ends.size() <= size + 1
                && ends.stream().allMatch(end -> end.matches("[0-9]+"))
                && (labels.isEmpty() || MatrixLayout.isCount(labels))
                && !rows.get(2).cell(2).equals(rows.get(0).cell(0))
                && (CellNumberParser.estimate(rows.get(1).cell(1))
                                > CellNumberParser.estimate(rows.get(1).cell(0))
                        || CellNumberParser.estimate(rows.get(2).cell(2))
                                > CellNumberParser.estimate(rows.get(2).cell(0)));
    }

    private IllegalArgumentException shape() {
        return new IllegalArgumentException(options.file() + " has " + LabelMatcher.count(rows.size(), "row") + " of "
                + LabelMatcher.count(width, "number") + " from line "
                + rows.get(0).line() + " on, and a matrix is square;"
                + " the option 'skip N' leaves out the first N lines, 'size N' takes the first N rows and columns"
                + (labels.isEmpty() ? "" : ", 'places' chooses by name")
                + (table.separator() == CellSeparator.COMMA ? ", and a number with a decimal comma needs quotes" : ""));
    }

    private static boolean isTriangle(DelayMatrix.Cells cells, int size) {
        DelayMatrix.Cells transposed = (from, to) -> cells.between(to, from);
        return size > 1 && Stream.of(cells, transposed).anyMatch(half -> isEmptyBelowDiagonal(half, size));
    }

    private static boolean isEmptyBelowDiagonal(DelayMatrix.Cells cells, int size) {
        return IntStream.range(0, size)
                .allMatch(p -> IntStream.range(0, p)
                        .allMatch(q ->
                                CellNumberParser.isMissing(cells.between(p, q).text())));
    }
}
