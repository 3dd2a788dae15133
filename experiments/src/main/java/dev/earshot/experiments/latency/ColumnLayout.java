package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.CellSeparator;
import dev.earshot.experiments.table.TableReader;
import dev.earshot.experiments.table.TableRow;
import dev.earshot.runtime.notation.Nearest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The layout of a table with a row for each measurement: its title, its header, and the first rows of its body. */
final class ColumnLayout {
    private static final Pattern ALMOST_A_NUMBER = Pattern.compile(
            "(?i)(ca\\.?|approx\\.?|about)?[^\\p{L}\\p{N}#]*\\p{N}[\\p{N}.,．]*[^\\p{L}\\p{N}]*\\p{L}{0,3}"
                    + "|inf(inity)?|#[A-Z/0]+[!?]");

    private final TableReader table;
    private final DelayFileOptions options;
    private final List<Integer> numeric;
    private final List<TableRow> body;
    private final List<String> names;
    private final String title;
    private final int width;

    ColumnLayout(TableReader table, DelayFileOptions options) {
        this.table = table;
        this.options = options;
        List<TableRow> rows = table.firstRows();
        List<TableRow> withNumbers = rows.stream()
                .filter(row -> !row.isComment() && row.cells().stream().anyMatch(CellNumberParser::isNumber))
                .toList();
        if (withNumbers.isEmpty()) {
            throw new IllegalArgumentException(table.file().name() + " has no numbers in its first lines"
                    + (rows.isEmpty()
                            ? ""
                            : ", which end with '"
                                    + CellNumberParser.shorten(String.join(
                                            " ", rows.get(rows.size() - 1).cells())) + "'"));
        }
        List<TableRow> later = withNumbers.subList(withNumbers.size() / 2, withNumbers.size());
        int widest = later.stream().mapToInt(TableRow::width).max().orElseThrow();
        this.numeric = IntStream.range(0, widest)
                .filter(column -> isNumeric(later, column))
                .boxed()
                .toList();
        int start = start(rows, options);
        this.body = rows.subList(start, rows.size()).stream()
                .filter(row -> !row.isComment())
                .toList();
        List<TableRow> above = new ArrayList<>(rows.subList(0, start));
        this.names = header(above, widest);
        this.width = Math.max(widest, names.size());
        this.title = above.stream().map(row -> String.join(" ", row.cells())).collect(Collectors.joining(" / "));
        if (options.skip().isEmpty()) {
            requireHeaderIsNoDelay(rows, start);
            requireTitleIsNoData(above);
            if (start == 0) {
                requireNoNumberedHeader();
            }
        }
    }

    private static boolean isNumeric(List<TableRow> rows, int column) {
        long numbers = rows.stream()
                .filter(row -> CellNumberParser.isNumber(row.cell(column)))
                .count();
        return numbers > 0
                && numbers
                        >= rows.stream()
                                .filter(row -> CellNumberParser.isText(row.cell(column)))
                                .count();
    }

    /** The first row with a number in a numeric column, unless it is a header or details of an export. */
    private int start(List<TableRow> rows, DelayFileOptions options) {
        int first = 0;
        while (first < rows.size() && !hasValue(rows.get(first))) {
            first++;
        }
        if (first == rows.size()) {
            throw new IllegalArgumentException(table.file().name() + " has no column of numbers");
        }
        // details such as "Samples,4" above a header that names the delays
        for (int i = first; i + 1 < rows.size() && isLabelled(rows.get(i)); i++) {
            TableRow next = rows.get(i + 1);
            if (next.isComment() && numeric.contains(0) && i + 2 < rows.size() && !isLabelled(rows.get(i + 2))) {
                return i + 2;
            }
            if (isHeader(next) && i + 2 < rows.size() && !isHeader(rows.get(i + 2)) && !hasHeaderAbove(rows, first)) {
                boolean apart = next.line() > rows.get(i).line() + 1;
                if (numeric.contains(0) || (apart && next.cells().stream().anyMatch(DelayColumnChooser::namesDelays))) {
                    return i + 2;
                }
            }
        }
        return options.skip().isEmpty() && isPandasHeader(rows, first) ? first + 1 : withGaps(rows, first);
    }

    /** Rows without a value between the header and the first number belong to the body. */
    private int withGaps(List<TableRow> rows, int first) {
        int start = first;
        while (start > 0 && isGap(rows.get(start - 1))) {
            start--;
        }
        return start > 0 && isHeader(rows.get(start - 1)) ? start : first;
    }

    /** An x may be a column's name, and between blanks a short row is a line of text. */
    private boolean isGap(TableRow row) {
        return (table.separator() != CellSeparator.BLANKS || row.width() > numeric.get(0))
                && !row.isComment()
                && numeric.stream()
                        .map(row::cell)
                        .allMatch(cell -> CellNumberParser.isMissing(cell) && !cell.equalsIgnoreCase("x"));
    }

    private boolean hasHeaderAbove(List<TableRow> rows, int first) {
        return first > 0
                && isHeader(rows.get(first - 1))
                && rows.get(first - 1).cells().stream().anyMatch(DelayColumnChooser::namesDelays)
                && rows.get(first - 1).width() > 1
                && rows.get(first - 1).line() + 1 == rows.get(first).line()
                && !numeric.contains(0);
    }

    private boolean hasValue(TableRow row) {
        return !row.isComment() && numeric.stream().anyMatch(column -> CellNumberParser.isNumber(row.cell(column)));
    }

    private static boolean isLabelled(TableRow row) {
        return CellNumberParser.isText(row.cell(0));
    }

    private boolean isHeader(TableRow row) {
        return numeric.stream()
                        .allMatch(column -> CellNumberParser.isText(row.cell(column))
                                || (column == 0 && row.cell(0).isEmpty()))
                && !row.isComment();
    }

    /** An empty corner, then 0, 1, …, above an index. */
    private static boolean isPandasHeader(List<TableRow> rows, int first) {
        TableRow row = rows.get(first);
        return first + 1 < rows.size()
                && row.cell(0).isEmpty()
                && !rows.get(first + 1).cell(0).isEmpty()
                && row.cell(1).equals("0")
                && TableReader.counts(row.cells().subList(1, row.width()));
    }

    /** Takes the header, and a row of units below it, from the rows above the body; what remains is the title. */
    private List<String> header(List<TableRow> above, int widest) {
        if (above.isEmpty()) {
            return List.of();
        }
        TableRow last = above.get(above.size() - 1);
        boolean units = above.size() > 1
                && last.cells().stream()
                        .anyMatch(cell -> DelayUnit.of(unbracketed(cell)).isPresent())
                && last.cells().stream()
                        .allMatch(cell -> unbracketed(cell).length() <= 5
                                || DelayUnit.of(cell).isPresent());
        List<String> cells =
                new ArrayList<>(above.get(above.size() - (units ? 2 : 1)).cells());
        if (cells.get(0).startsWith("#") && cells.get(0).length() > 1) {
            cells.set(0, cells.get(0).substring(1).strip());
        } else if (cells.get(0).equals("#") && table.separator() == CellSeparator.BLANKS && cells.size() > widest) {
            cells.remove(0);
        }
        if (table.separator() == CellSeparator.BLANKS && widest == 1) {
            cells = new ArrayList<>(List.of(String.join(" ", cells)));
        } else if (table.separator() != CellSeparator.COMMA && cells.size() == widest - 1 && isIndex(0)) {
            cells.add(0, "");
        }
        if (table.separator() == CellSeparator.BLANKS ? cells.size() != widest : cells.size() == 1 && !isOnly(0)) {
            return List.of();
        }
        for (int i = 0; units && i < cells.size(); i++) {
            if (DelayUnit.of(unbracketed(last.cell(i))).isPresent()) {
                cells.set(i, cells.get(i) + " (" + unbracketed(last.cell(i)) + ")");
            }
        }
        above.subList(above.size() - (units ? 2 : 1), above.size()).clear();
        return cells;
    }

    private boolean isOnly(int column) {
        return numeric.equals(List.of(column));
    }

    private static String unbracketed(String cell) {
        return cell.replaceAll("[()\\[\\]]", "");
    }

    private void requireHeaderIsNoDelay(List<TableRow> rows, int start) {
        if (numeric.size() > 1) {
            return;
        }
        for (TableRow row : rows.subList(0, start)) {
            String cell = table.separator() == CellSeparator.BLANKS && width == 1
                    ? String.join(" ", row.cells())
                    : row.cell(numeric.get(0));
            if (!row.isComment()
                    && CellNumberParser.isText(cell)
                    && ALMOST_A_NUMBER.matcher(cell).matches()) {
                throw new IllegalArgumentException(table.where(row) + ": '" + CellNumberParser.shorten(cell)
                        + "' is not a number; if it is a header, add the option 'skip " + row.line() + "'");
            }
        }
    }

    /** Without a header, nothing marks where data begin. Lines that differ only in their numbers are records, and no title. */
    private void requireTitleIsNoData(List<TableRow> above) {
        List<String> shapes = above.stream()
                .filter(row -> !row.isComment())
                .map(row -> String.join(" ", row.cells()).replaceAll("[0-9][0-9.,]*", "0"))
                .filter(shape -> shape.contains("0"))
                .toList();
        boolean headed =
                names.stream().anyMatch(name -> DelayColumnChooser.namesDelays(name) && !name.matches(".*\\b[0-9].*"));
        if (!headed
                && (Set.copyOf(shapes).size() < shapes.size() || (names.isEmpty() && shapes.size() > body.size()))) {
            throw new IllegalArgumentException(table.where(body.get(0)) + " begins a table, but " + shapes.size()
                    + " lines above it have numbers too; add the option 'skip "
                    + above.get(above.size() - 1).line() + "' to leave them out; " + example());
        }
    }

    /** A first row 0, 1, … whose 0 stands apart from the numbers below it. */
    private void requireNoNumberedHeader() {
        TableRow first = body.get(0);
        var below = Arrays.stream(values(0)).skip(1).summaryStatistics();
        boolean evenly = below.getMax() == below.getMin() * below.getCount();
        if (first.cell(0).equals("0")
                && TableReader.counts(first.cells())
                && body.size() > 2
                && ((below.getMin() > 1 && !evenly)
                        || body.stream().skip(1).allMatch(row -> row.cell(0).matches("[0-9]+[.,][0-9]+")))) {
            throw new IllegalArgumentException(table.where(first) + ": 0 can be a delay or the header that pandas"
                    + " writes; add the option 'skip " + first.line() + "' to leave it out, or 'skip 0'");
        }
    }

    /** The first row, cell by cell, for a message. */
    String example() {
        TableRow row = body.get(0);
        return "line " + row.line() + " has "
                + LabelMatcher.list(IntStream.range(0, row.width())
                        .mapToObj(column ->
                                "[" + (column + 1) + "] " + row.cell(column).replaceAll(" +", " "))
                        .toList())
                + (table.separator() != CellSeparator.BLANKS
                                && row.cells().stream().anyMatch(cell -> cell.contains("  "))
                        ? "; the option 'separator blanks' splits it at spaces"
                        : "");
    }

    TableReader table() {
        return table;
    }

    /** The columns that hold numbers, counted from 0. */
    List<Integer> numeric() {
        return numeric;
    }

    /** The first rows of the body. */
    List<TableRow> body() {
        return body;
    }

    /** The number of columns. */
    int width() {
        return width;
    }

    /** The text above the header. */
    String title() {
        return title;
    }

    /** The cells of the header; none if there is no header. */
    List<String> names() {
        return names;
    }

    /** The name of a column; empty if it has none. */
    String name(int column) {
        return column < names.size() ? names.get(column) : "";
    }

    /** Its name, or else its number counted from 1. */
    String label(int column) {
        return CellNumberParser.isText(name(column))
                ? CellNumberParser.shorten(name(column))
                : Integer.toString(column + 1);
    }

    /** How an option names the column: by its name if that is unique and needs no quotes, or else by its number. */
    String option(int column) {
        String name = name(column);
        return name.matches("\\p{L}[\\p{L}\\p{N}_. ]{0,39}")
                        && CellNumberParser.isText(name)
                        && names.indexOf(name) == names.lastIndexOf(name)
                ? name
                : Integer.toString(column + 1);
    }

    /** The cells of a column in the first rows. */
    List<String> cells(int column) {
        return body.stream().map(row -> row.cell(column)).toList();
    }

    /** How the numbers of a column are written. */
    CellNumberParser numbers(int column) {
        return CellNumberParser.of(options.decimalMark(), table.separator(), cells(column));
    }

    /** The numbers in the first rows of a column. */
    double[] values(int column) {
        return cells(column).stream()
                .mapToDouble(CellNumberParser::estimate)
                .filter(value -> !Double.isNaN(value))
                .toArray();
    }

    /** Whether the column counts the rows. */
    boolean isIndex(int column) {
        return body.size() > 1 && TableReader.counts(cells(column));
    }

    /** The column with this name, with or without its unit, or with this number counted from 1. */
    int find(String wanted) {
        for (boolean exact : new boolean[] {true, false}) {
            List<Integer> found = IntStream.range(0, names.size())
                    .filter(column -> CellNumberParser.isText(name(column)))
                    .filter(column -> exact
                            ? name(column).equals(wanted)
                            : LabelMatcher.key(name(column)).equals(LabelMatcher.key(wanted))
                                    || LabelMatcher.key(name(column).replaceFirst("[(\\[].*", ""))
                                            .equals(LabelMatcher.key(wanted)))
                    .boxed()
                    .toList();
            if (found.size() > 1) {
                throw new IllegalArgumentException(table.file().name() + " has several columns '" + wanted
                        + "'; give the number of one, such as " + (found.get(0) + 1));
            } else if (found.size() == 1) {
                return found.get(0);
            }
        }
        return Optional.of(wanted)
                .filter(text -> text.matches("[1-9][0-9]{0,5}"))
                .map(text -> Integer.parseInt(text) - 1)
                .filter(column -> column < width)
                .orElseThrow(() -> new IllegalArgumentException(table.file().name() + " has no column '" + wanted + "'"
                        + Nearest.question(
                                wanted,
                                names.stream().map(CellNumberParser::shorten).toList(),
                                "its columns are ")
                        + LabelMatcher.list(
                                IntStream.range(0, width).mapToObj(this::label).toList())));
    }
}
