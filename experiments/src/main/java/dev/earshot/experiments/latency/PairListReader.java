package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.TableReader;
import dev.earshot.experiments.table.TableRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Reads a matrix that has one or more rows for each pair of places: from, to and the delay. */
final class PairListReader {
    private static final Pattern FROM = Pattern.compile("(from|src|source|sender|origin|von)( .*)?");
    private static final Pattern TO = Pattern.compile("(to|dst|dest|destination|receiver|target|nach)( .*)?");

    private record Pair(int from, int to) {}

    private final List<String> places = new ArrayList<>();
    private final Map<String, Integer> indices = new HashMap<>();
    private final Map<Pair, DelayMatrix.Cell> cells = new HashMap<>();

    private boolean areSamples;
    private long answered;
    private long unanswered;

    private PairListReader() {}

    /** The matrix, if the header names a column of senders and one of receivers, or each row is two names and a number. */
    static Optional<DelayMatrix> read(TableReader table, DelayFileOptions options) {
        List<TableRow> first = table.firstRows();
        boolean plain = first.size() > 1
                && first.stream()
                        .skip(1)
                        .allMatch(row -> row.width() == 3
                                && CellNumberParser.isText(row.cell(0))
                                && CellNumberParser.isText(row.cell(1))
                                && CellNumberParser.isNumber(row.cell(2)));
        if (!plain && first.stream().limit(20).noneMatch(row -> namesEnds(row.cells()))) {
            return Optional.empty();
        }
        ColumnLayout columns = new ColumnLayout(table, options);
        if (!plain && !namesEnds(columns.names())) {
            return Optional.empty();
        }
        boolean named = namesEnds(columns.names());
        int from = named ? column(columns.names(), FROM).orElseThrow() : 0;
        int to = named ? column(columns.names(), TO).orElseThrow() : 1;
        return Optional.of(new PairListReader().read(columns, from, to, options));
    }

    private static boolean namesEnds(List<String> names) {
        Optional<Integer> from = column(names, FROM);
        Optional<Integer> to = column(names, TO);
        // "from, to a, to b" is the header of a square
        boolean square = names.size() > 2
                && names.stream()
                        .skip(1)
                        .allMatch(name -> TO.matcher(LabelMatcher.words(name)).matches());
        return from.isPresent() && to.isPresent() && !square;
    }

    private static Optional<Integer> column(List<String> names, Pattern name) {
        return IntStream.range(0, Math.min(names.size(), 20))
                .filter(column ->
                        name.matcher(LabelMatcher.words(names.get(column))).matches())
                .boxed()
                .findFirst();
    }

    private DelayMatrix read(ColumnLayout columns, int from, int to, DelayFileOptions options) {
        int delays = options.column()
                .map(columns::find)
                .orElseGet(() -> new DelayColumnChooser(columns)
                        .among(columns.numeric().stream()
                                .filter(column -> column != from && column != to)
                                .toList()));
        options.noteColumn(columns, delays);
        areSamples = new DelayColumnChooser(columns).weights(delays).isEmpty()
                && IntStream.range(0, columns.width())
                        .filter(column -> column != from && column != to)
                        .noneMatch(column -> PercentileTableReader.namesRanks(columns.name(column))
                                || PercentileTableReader.mayLabel(columns, column)
                                || columns.cells(column).stream()
                                        .anyMatch(DelayListReader.STATISTIC.asMatchPredicate()));
        MetricRowFilter metrics = new MetricRowFilter(columns, delays, options);
        RowLabels labels = new RowLabels(columns, options, Set.copyOf(List.of(from, to, delays)));
        LossColumns losses = new LossColumns(columns);
        long first = columns.body().get(0).line();
        columns.table().forEachWhile(row -> {
            if (row.line() >= first
                    && !row.isComment()
                    && !row.cells().equals(columns.names())
                    && metrics.admits(row)) {
                add(row, new Pair(place(row.cell(from)), place(row.cell(to))), metrics.delay(row), columns);
                losses.add(row);
                if (!CellNumberParser.isMissing(row.cell(delays))) {
                    labels.add(row);
                    answered++;
                } else if (!row.cell(from).equals(row.cell(to))) {
                    unanswered++;
                }
            }
            return true;
        });
        metrics.requireOne();
        losses.noteIn(options);
        // with one row for each link, an empty one is a link that was not measured
        if (answered + unanswered > cells.size()) {
            options.noteLost((double) unanswered, (double) answered);
        }
        if (cells.values().stream().anyMatch(cell -> cell.previous() != null)) {
            doubtSamples(columns, options, delays, from, to);
        }
        boolean oneDirection = cells.keySet().stream()
                .noneMatch(pair -> pair.from() != pair.to() && cells.containsKey(new Pair(pair.to(), pair.from())));
        List<String> ordered = inOrder();
        int[] index = ordered.stream().mapToInt(this::place).toArray();
        return new DelayMatrix(
                ordered,
                true,
                (p, q) -> cells.getOrDefault(new Pair(index[p], index[q]), new DelayMatrix.Cell("", 0)),
                columns.numbers(delays),
                DelayListReader.heading(columns, delays, options),
                DelayUnit.inColumnName(columns.name(delays)).or(() -> DelayUnit.inTitle(columns.title())),
                oneDirection);
    }

    /** The rows of one link may be a histogram. */
    private void doubtSamples(ColumnLayout columns, DelayFileOptions options, int delays, int from, int to) {
        SortOrder order = new SortOrder();
        DoubleStream.of(columns.values(delays)).forEach(order::add);
        HistogramDoubts.ofSamples(
                columns,
                options,
                delays,
                order,
                IntStream.range(0, columns.width()).filter(other -> other != from && other != to));
    }

    /** Places that are numbered, as 0, 1, … or p0, p1, …, are in the order of their numbers. */
    private List<String> inOrder() {
        return places.stream().allMatch(name -> name.matches("p?[0-9]{1,9}"))
                ? places.stream()
                        .sorted(Comparator.comparingInt(name -> Integer.parseInt(name.replace("p", ""))))
                        .toList()
                : places;
    }

    private void add(TableRow row, Pair pair, String delay, ColumnLayout columns) {
        if (!columns.names().isEmpty() && row.width() > columns.names().size()) {
            throw new IllegalArgumentException(columns.table().where(row) + " has " + row.width()
                    + " cells under a header of " + columns.names().size() + "; put a cell with a comma in quotes");
        }
        DelayMatrix.Cell before = cells.get(pair);
        if (before == null || CellNumberParser.isMissing(before.text())) {
            cells.put(pair, new DelayMatrix.Cell(delay, row.line()));
        } else if (!areSamples) {
            throw new IllegalArgumentException(
                    columns.table().where(row) + " has the same pair of places as line " + before.line()
                            + ", and the rows are statistics or have weights; keep one row for each pair, or one for each sample");
        } else if (!CellNumberParser.isMissing(delay)) {
            cells.put(pair, new DelayMatrix.Cell(delay, row.line(), before));
        }
    }

    private int place(String name) {
        return indices.computeIfAbsent(name, key -> {
            places.add(name);
            return places.size() - 1;
        });
    }
}
