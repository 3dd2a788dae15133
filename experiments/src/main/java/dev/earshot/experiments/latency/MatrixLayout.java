package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.CellSeparator;
import dev.earshot.experiments.table.TableReader;
import dev.earshot.experiments.table.TableRow;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A table with a row for each sender, taken apart into its title, its header, its row labels and its delays. */
final class MatrixLayout {
    /** So many cells of a row tell what kind of row it is. */
    private static final int TELLING = 100;

    private final TableReader table;
    private final DelayFileOptions options;
    private final List<String> head;
    private final List<TableRow> rows = new ArrayList<>();
    private final List<String> labels = new ArrayList<>();
    private List<TableRow> above = List.of();
    private final List<TableRow> notes = new ArrayList<>();
    private List<String> header = List.of();
    private int width;

    MatrixLayout(TableReader table, DelayFileOptions options) {
        this.table = table;
        this.options = options;
        this.head = TableReader.head(table.file(), 0);
        split(withoutBorder(table.rows()));
        if (hasZeroDiagonal()) {
            width = rows.get(0).width();
        } else {
            takeNumericHeader();
            takeLabels();
        }
    }

    /** The rows of delays, without their labels. */
    List<TableRow> rows() {
        return rows;
    }

    /** The number of columns of delays. */
    int width() {
        return width;
    }

    /** The name of each row; none if they have no names. */
    List<String> labels() {
        return labels;
    }

    /** The cells of the header, with its corner; none if there is no header. */
    List<String> header() {
        return header;
    }

    /** The name of each column of delays; none if they have no names. */
    List<String> names() {
        int corner = labels.isEmpty() ? 0 : 1;
        List<String> names = header.stream()
                .dropWhile(cell -> header.size() > width && cell.isEmpty())
                .map(name ->
                        name.replaceFirst("^#\\s*|(?i)^to[ _](?=.)", "").replaceFirst("[ _(\\[]+[mµ]s[)\\]]?$", ""))
                .toList();
        if (names.size() < width || (isBlanks() && names.size() > width + corner)) {
            return List.of();
        }
        List<String> keys = labels.stream().map(LabelMatcher::key).toList();
        int start = Math.min(corner, names.size() - width);
        for (int i = Math.min(names.size() - width, 4); i >= 0; i--) {
            start = keys.contains(LabelMatcher.key(names.get(i))) ? i : start;
        }
        return names.subList(start, start + width);
    }

    /** The text of all rows above the delays. */
    String heading() {
        return Stream.concat(above.stream().map(TableRow::cells), Stream.of(header))
                .map(cells -> String.join(" / ", cells))
                .map(line -> isBlanks() ? line.replace(" / ", " ") : line)
                .collect(Collectors.joining(" / "));
    }

    /** The symbol of the unit that a title, a note, the corner, a row of units or the names of all columns state. */
    Optional<String> unit() {
        // one place may be "Virginia (us)"
        List<String> names = names();
        boolean arePlaces = !isBlanks()
                && names.stream().anyMatch(name -> DelayUnit.inTitle(name).isEmpty());
        String text = heading();
        for (String name : arePlaces ? names : List.<String>of()) {
            text = DelayUnit.inTitle(name).isPresent() ? text.replace(name, "") : text;
        }
        return DelayUnit.inTitle(text)
                .or(() -> DelayUnit.inColumnName(corner()))
                .or(() -> above.stream()
                        .limit(TELLING)
                        .filter(row -> !header.isEmpty() && !row.cells().equals(header) && row.width() >= width)
                        .map(row -> row.cells().subList(1, row.width()).stream()
                                .distinct()
                                .toList())
                        .filter(cells -> cells.size() == 1)
                        .flatMap(cells -> QuantityNormaliser.unit(cells.get(0)).stream())
                        .findFirst())
                .or(() -> notes.stream()
                        .flatMap(row -> DelayUnit.inTitle(String.join(" ", row.cells())).stream())
                        .findFirst());
    }

    /**
     * Whether the rows are numbers only, equally many, not as many as the rows, and 0 just on the diagonal. Then there
     * is neither an index nor a header among them, and the rows or columns beyond the square are spare.
     */
    boolean hasZeroDiagonal() {
        int columns = rows.get(0).width();
        return columns != rows.size()
                && Math.min(columns, rows.size()) > 1
                && IntStream.range(0, rows.size())
                        .allMatch(i -> rows.get(i).width() == columns
                                && (i < columns
                                        ? CellNumberParser.estimate(rows.get(i).cell(i)) == 0
                                        : rows.get(i).cells().stream()
                                                .allMatch(cell -> CellNumberParser.estimate(cell) > 0))
                                && rows.get(i).cells().stream().allMatch(CellNumberParser::isNumber)
                                && rows.get(i).cells().stream()
                                                .limit(rows.size())
                                                .filter(cell -> CellNumberParser.estimate(cell) == 0)
                                                .count()
                                        <= 1);
    }

    /** The cell above the labels; empty if there is none. */
    String corner() {
        return header.size() > width ? header.get(0) : "";
    }

    private boolean isBlanks() {
        return table.separator() == CellSeparator.BLANKS;
    }

    /** Drops the empty cell before the first bar of a Markdown table. */
    private List<TableRow> withoutBorder(List<TableRow> all) {
        boolean bordered = table.separator() == CellSeparator.BAR
                && head.stream().anyMatch(line -> line.matches(" *\\|[ :]*---.*"));
        return all.stream()
                .map(row -> bordered && row.cell(0).isEmpty()
                        ? new TableRow(row.line(), row.cells().subList(1, row.width()))
                        : row)
                .toList();
    }

    private void split(List<TableRow> all) {
        int first = (int) all.stream().takeWhile(row -> !hasDelays(row)).count();
        if (first == all.size()) {
            first = (int) all.stream().takeWhile(row -> numbers(row) == 0).count();
        }
        if (first == all.size()) {
            throw new IllegalArgumentException(options.file() + " has no numbers");
        }
        int start = first;
        // up to two rows of a lower triangle, and a row of units, come between the header and two numbers
        for (int i = first - 1; i >= Math.max(0, first - 4) && header.isEmpty(); i--) {
            if (isHeader(all.get(i), all.get(first))) {
                header = all.get(i).cells();
            } else if (start == i + 1 && isTipOfTriangle(all.get(i), all.get(start))) {
                start = i;
            }
        }
        above = List.copyOf(all.subList(Math.max(0, start - TELLING), start));
        all.stream().skip(start).filter(row -> !row.isComment()).forEach(rows::add);
        while (rows.size() > 1 && isNote(rows.get(rows.size() - 1), rows.get(rows.size() - 2))) {
            notes.add(rows.remove(rows.size() - 1));
        }
    }

    private static long numbers(TableRow row) {
        return row.isComment()
                ? 0
                : row.cells().stream()
                        .filter(CellNumberParser::isNumber)
                        .limit(TELLING)
                        .count();
    }

    /** Two numbers or more, and fewer words among them than a title has. */
    private boolean hasDelays(TableRow row) {
        long words = row.cells().stream()
                .limit(TELLING)
                .dropWhile(cell -> !CellNumberParser.isNumber(cell))
                .filter(CellNumberParser::isText)
                .count();
        return numbers(row) >= 2 && (isBlanks() ? 2 * words : words) < numbers(row);
    }

    private static boolean isHeader(TableRow row, TableRow delays) {
        return row.width() >= Math.max(2, numbers(delays))
                && row.cells().stream().skip(1).noneMatch(CellNumberParser::isNumber)
                && row.cells().stream()
                        .skip(1)
                        .anyMatch(cell -> CellNumberParser.isText(cell)
                                && DelayUnit.of(cell).isEmpty());
    }

    /** A row with fewer than two numbers right above one that ends or has a gap where a triangle or a diagonal has. */
    private static boolean isTipOfTriangle(TableRow row, TableRow next) {
        int label = isWord(next.cell(0)) && isWord(row.cell(0)) ? 1 : 0;
        return !row.isComment()
                && row.line() + 1 == next.line()
                && (label == 1 || !(CellNumberParser.isText(row.cell(0)) || CellNumberParser.isText(next.cell(0))))
                && row.cells().stream().skip(1).noneMatch(CellNumberParser::isText)
                && next.cells().stream().skip(label + 2L).allMatch(CellNumberParser::isMissing)
                && numbers(row) < numbers(next);
    }

    private static boolean isWord(String cell) {
        return CellNumberParser.isText(cell) || cell.matches("\\p{L}+");
    }

    /** A word such as x or NA marks a missing delay, unless the header names a place so. */
    private boolean isName(String cell) {
        return CellNumberParser.isText(cell) || (isWord(cell) && header.contains(cell));
    }

    /** Words below the table. A label alone is the last row of an upper triangle if the row before has one number. */
    private boolean isNote(TableRow row, TableRow before) {
        return !hasDelays(row)
                && CellNumberParser.isText(row.cell(0))
                && (row.width() == 1 ? numbers(before) != 1 : CellNumberParser.isText(row.cell(1)));
    }

    /** A header of numbers: a count above a body that has one row too many, or the row labels again. */
    private void takeNumericHeader() {
        TableRow first = rows.get(0);
        if (rows.size() < 2 || first.width() < 2) {
            return;
        }
        List<String> afterCorner = first.cells().subList(1, first.width());
        List<String> firstColumn = column(0).subList(1, rows.size());
        boolean repeated = afterCorner.equals(firstColumn);
        boolean isHeader;
        if (CellNumberParser.isNumber(first.cell(0))) {
            isHeader = rows.size() == first.width() + 1 && isCount(first.cells());
            if (repeated && isCount(afterCorner) && options.skip().isEmpty() && isFarFromALine()) {
                throw new IllegalArgumentException(table.where(first) + " and the first column can be delays or number"
                        + " the places; add the option 'skip " + first.line() + "' if they number them, or 'skip 0'");
            }
        } else {
            // a symmetric matrix with an empty diagonal repeats its first column too
            boolean ids = repeated
                    && (CellNumberParser.isText(first.cell(0))
                            || CellNumberParser.isNumber(rows.get(1).cell(1)));
            boolean labelled =
                    isCount(firstColumn) || (header.isEmpty() && CellNumberParser.isText(firstColumn.get(0)));
            isHeader = rows.size() == first.width() && (ids || (isCount(afterCorner) && labelled));
        }
        if (isHeader) {
            header = first.cells();
            rows.remove(0);
        }
    }

    /** Places on a line have the delays 0, 1, 2, … in their first row and column, and none that is much longer. */
    private boolean isFarFromALine() {
        return rows.size() > 3 && CellNumberParser.estimate(rows.get(1).cell(rows.size() - 1)) > 2.0 * rows.size();
    }

    /** Whether the cells count from 0 or 1. */
    static boolean isCount(List<String> cells) {
        return TableReader.counts(cells)
                && CellNumberParser.estimate(cells.get(0)) <= 1
                && CellNumberParser.estimate(cells.get(0)) >= 0;
    }

    private void takeLabels() {
        if (isBlanks()) {
            rows.replaceAll(MatrixLayout::withOneLabel);
        }
        int size =
                rows.stream().mapToInt(MatrixLayout::widthWithoutRemarks).max().orElseThrow();
        int columns = 0;
        while (columns < 4 && isLabelColumn(columns, size - columns - rows.size())) {
            columns++;
        }
        List<String> next = column(columns);
        boolean inHeader = header.size() >= next.size()
                && header.subList(header.size() - next.size(), header.size()).equals(next);
        if (size - columns == rows.size() + 1
                && (isCount(next) || inHeader)
                && options.size().isEmpty()) {
            columns++;
        }
        if (columns > 1
                && column(columns - 1).stream().allMatch(String::isEmpty)
                && columns <= header.size()
                && header.get(columns - 1).equals(rows.get(0).cell(columns - 2))
                && isName(header.get(columns - 1))) {
            // the first column of an upper triangle
            columns--;
        }
        if (columns > 0 && !column(columns - 1).stream().allMatch(String::isEmpty)) {
            column(columns - 1).forEach(label -> labels.add(label.replaceFirst("(?i)^from[ _](?=.)", "")));
        }
        if (labels.isEmpty() && areColumnNames(column(size))) {
            labels.addAll(column(size));
        }
        int skipped = columns;
        rows.replaceAll(row ->
                new TableRow(row.line(), row.cells().subList(Math.min(skipped, row.width()), row.width())));
        // the last column of a lower triangle is empty if the diagonal is
        boolean emptyColumn = size - columns == rows.size() - 1 && numbers(rows.get(0)) == 0;
        width = size - columns + (emptyColumn ? 1 : 0);
        if (options.size().isEmpty()) {
            completeLowerTriangle(columns);
            completeUpperTriangle(columns);
        }
    }

    /** A lower triangle without its diagonal has no delay in its first row, so files leave that row empty or out. */
    private void completeLowerTriangle(int margin) {
        int size = rows.size();
        if (!IntStream.range(0, size).allMatch(i -> rows.get(i).width() == i + 1 && delay(i, i) > 0)) {
            return;
        }
        boolean noDiagonal =
                options.lacksDiagonal() || IntStream.range(1, size).anyMatch(i -> edge(i) > delay(i, i - 1));
        int second = labels.isEmpty() ? -1 : header.indexOf(labels.get(0));
        if (second > 0 && (isBlanks() ? header.size() == size || noDiagonal : second == margin + 1)) {
            labels.add(0, header.get(second - 1));
            header = Stream.concat(Stream.of(second > 1 ? header.get(0) : ""), labels.stream())
                    .toList();
        } else if (!labels.isEmpty()
                || !(header.isEmpty()
                        ? noDiagonal || isEmptyRow(rows.get(0).line() - 1, margin + size)
                        : header.size() == margin + size + 1)) {
            doubtDiagonal(i -> delay(i, i - 1));
            return;
        }
        rows.add(0, new TableRow(rows.get(0).line(), List.of()));
        width = size + 1;
    }

    /** An upper one lacks its last row, and its empty first column may be missing or have been taken for a margin. */
    private void completeUpperTriangle(int margin) {
        int size = rows.size();
        int gap = width - size;
        if (gap < 0
                || gap > 1
                || !IntStream.range(0, size)
                        .allMatch(i -> delay(i, i + gap) > 0
                                && rows.get(i).cells().stream()
                                        .limit((long) i + gap)
                                        .allMatch(CellNumberParser::isMissing))) {
            return;
        }
        // by the triangle inequality, one of two links on the edge is at least half as long as the link that spans both
        boolean noDiagonal = IntStream.range(1, size).anyMatch(i -> 2 * edge(i) >= delay(i - 1, i))
                || size == 1
                || (margin == 1 && isEmptyRow(rows.get(size - 1).line() + 1, size));
        if (!labels.isEmpty()
                && header.size() == margin + width
                && header.get(header.size() - 2).equals(labels.get(size - 1))) {
            labels.add(header.get(header.size() - 1));
            header = Stream.concat(Stream.of(header.get(0)), labels.stream()).toList();
        } else if (!labels.isEmpty()
                || !(header.isEmpty()
                        ? gap == 1
                                || options.lacksDiagonal()
                                || (margin > 0 && noDiagonal)
                                || (size > 1 && IntStream.range(1, size).allMatch(i -> edge(i) > delay(i - 1, i)))
                        : header.stream().filter(this::isName).count() == size + 1)) {
            doubtDiagonal(i -> delay(i - 1, i));
            return;
        }
        rows.replaceAll(row -> new TableRow(
                row.line(),
                Stream.concat(Stream.of(""), row.cells().stream().skip(gap)).toList()));
        rows.add(new TableRow(rows.get(size - 1).line(), List.of()));
        width = size + 1;
    }

    /**
     * Without names, an edge is surely the diagonal only if it is too short for links: of two links, one is at least half
     * as long as the link that spans both.
     */
    private void doubtDiagonal(IntToDoubleFunction spanning) {
        if (labels.isEmpty()
                && header.isEmpty()
                && IntStream.range(1, rows.size()).anyMatch(i -> 2 * edge(i) >= spanning.applyAsDouble(i))) {
            options.doubt("the longest edge of its triangle may be the diagonal; add the option 'size " + rows.size()
                    + "' if it is, or 'diagonal none' if it has links");
        }
    }

    /** The larger of two neighbours on the edge of a triangle. On a diagonal, it is less than the delay beside them. */
    private double edge(int row) {
        return Math.max(delay(row - 1, row - 1), delay(row, row));
    }

    private double delay(int row, int column) {
        return CellNumberParser.estimate(rows.get(row).cell(column));
    }

    /** Whether the line has nothing but at least so many separators. */
    private boolean isEmptyRow(long line, int separators) {
        return line > 0
                && line <= head.size()
                && head.get((int) line - 1).replaceAll("[ \"]", "").matches("[,;|\t]{" + separators + ",}");
    }

    /**
     * Names, an empty margin, or an index before names.
     *
     * @param spare how many more columns than rows there are from this one on
     */
    private boolean isLabelColumn(int index, int spare) {
        List<String> cells = column(index);
        return 2 * cells.stream().filter(this::isName).count() > cells.size()
                || ((spare > 0 || column(index + 1).stream().allMatch(this::isName))
                        && cells.stream().allMatch(String::isEmpty))
                || (spare > 1 && column(index + 1).stream().allMatch(this::isName));
    }

    /** Words after the delays are remarks, unless the header has them too. */
    private boolean areColumnNames(List<String> cells) {
        Set<String> keys = header.stream().map(LabelMatcher::key).collect(Collectors.toSet());
        return cells.stream().allMatch(cell -> CellNumberParser.isText(cell) && keys.contains(LabelMatcher.key(cell)));
    }

    private List<String> column(int index) {
        return rows.stream().map(row -> row.cell(index)).toList();
    }

    /** Between blanks, "New York" is two cells. */
    private static TableRow withOneLabel(TableRow row) {
        int words =
                (int) row.cells().stream().takeWhile(CellNumberParser::isText).count();
        if (words < 2) {
            return row;
        }
        List<String> cells = new ArrayList<>(row.cells().subList(words - 1, row.width()));
        cells.set(0, String.join(" ", row.cells().subList(0, words)));
        return new TableRow(row.line(), cells);
    }

    private static int widthWithoutRemarks(TableRow row) {
        int width = row.width();
        while (width > 1 && CellNumberParser.isText(row.cell(width - 1))) {
            width--;
        }
        return width;
    }
}
