package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.Numbers;
import dev.earshot.experiments.table.Row;
import dev.earshot.experiments.table.Separator;
import dev.earshot.experiments.table.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads a table with a row for each sender and a column for each receiver. Its delays must form a square, or have a diagonal of zeros, so that a
 * wrong guess about titles, headers or labels is an error and not another matrix.
 */
final class MatrixReader {
    private static final Pattern RECEIVERS_FIRST =
            Pattern.compile("(?i)(to|dst|dest|destination|receiver) ?\\\\ ?(from|src|source|sender)\\b.*");

    private final Table table;
    private final Options options;
    private final MatrixLayout layout;
    private final List<Row> rows;
    private final List<String> labels;
    private final List<String> names;
    private final int width;

    private MatrixReader(Table table, Options options) {
        this.table = table;
        this.options = options;
        this.layout = new MatrixLayout(table, options);
        this.rows = layout.rows();
        this.labels = layout.labels();
        this.names = layout.names();
        this.width = layout.width();
    }

    static Matrix read(Table table, Options options) {
        return PairList.read(table, options).orElseGet(() -> new MatrixReader(table, options).read());
    }

    private Matrix read() {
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
        Matrix.Cells cells = (from, to) -> {
            Row row = rows.get(kept[rowsReceive ? to : from]);
            return new Matrix.Cell(row.cell(columnOf[kept[rowsReceive ? from : to]]), row.line());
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
        return new Matrix(
                places,
                places.stream().anyMatch(place -> !place.matches("p?[0-9]+")),
                cells,
                Numbers.of(
                        options.decimalMark(),
                        table.separator(),
                        rows.stream()
                                .flatMap(row -> row.cells().stream())
                                .limit(100_000)
                                .toList()),
                Names.words(layout.heading()),
                layout.unit(),
                isTriangle(cells, places.size()));
    }

    /** By name if rows and columns share names, else by position; -1 for a row that has no column. */
    private int[] columnOfEachRow() {
        Map<String, Integer> byName = new HashMap<>();
        IntStream.range(0, names.size()).forEach(column -> byName.putIfAbsent(Names.key(names.get(column)), column));
        int[] named = labels.stream()
                .mapToInt(label -> byName.getOrDefault(Names.key(label), -1))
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
        return moved || width != rows.size() ? named : IntStream.range(0, width).toArray();
    }

    /** A row without one of its cells would shift the others, so it may end early only in a triangle or in empty cells. */
    private void requireFullRows(boolean chosen) {
        boolean lower = IntStream.range(0, rows.size()).allMatch(i -> {
            Row row = rows.get(i);
            return row.width() == i || (row.width() == i + 1 && !(Numbers.estimate(row.cell(i)) > 0));
        });
        for (int i = 0; i < rows.size() && !lower; i++) {
            Row row = rows.get(i);
            boolean emptyDiagonal = i == width - 1
                    && (row.width() == i || row.width() == 0)
                    && rows.get(0).cell(0).isEmpty();
            if (row.width() < width && !emptyDiagonal && !(chosen && table.separator() != Separator.BLANKS)) {
                throw new IllegalArgumentException(table.where(row) + " has " + Names.count(row.width(), "number")
                        + "; there is one for each of p0 to p" + (width - 1)
                        + (labels.isEmpty() ? "" : ", unless the option 'places' chooses among them")
                        + (i == 0 && row.width() == 1 ? "; if this is a triangle, write 0 on its diagonal" : ""));
            }
        }
    }

    /** Whether the delays from each place to itself seem to stand elsewhere than on the diagonal. */
    private boolean isShifted(int[] columnOf) {
        return IntStream.range(0, columnOf.length)
                        .anyMatch(i ->
                                columnOf[i] >= 0 && Numbers.estimate(rows.get(i).cell(columnOf[i])) > 0)
                && rows.stream()
                        .allMatch(row -> row.cells().stream()
                                        .filter(cell -> Numbers.estimate(cell) == 0)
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
                && (Numbers.estimate(rows.get(1).cell(1))
                                > Numbers.estimate(rows.get(1).cell(0))
                        || Numbers.estimate(rows.get(2).cell(2))
                                > Numbers.estimate(rows.get(2).cell(0)));
    }

    private IllegalArgumentException shape() {
        return new IllegalArgumentException(options.file() + " has " + Names.count(rows.size(), "row") + " of "
                + Names.count(width, "number") + " from line " + rows.get(0).line() + " on, and a matrix is square;"
                + " the option 'skip N' leaves out the first N lines, 'size N' takes the first N rows and columns"
                + (labels.isEmpty() ? "" : ", 'places' chooses by name")
                + (table.separator() == Separator.COMMA ? ", and a number with a decimal comma needs quotes" : ""));
    }

    private static boolean isTriangle(Matrix.Cells cells, int size) {
        Matrix.Cells transposed = (from, to) -> cells.between(to, from);
        return size > 1 && Stream.of(cells, transposed).anyMatch(half -> isEmptyBelowDiagonal(half, size));
    }

    private static boolean isEmptyBelowDiagonal(Matrix.Cells cells, int size) {
        return IntStream.range(0, size)
                .allMatch(p -> IntStream.range(0, p)
                        .allMatch(q -> Numbers.isMissing(cells.between(p, q).text())));
    }
}
