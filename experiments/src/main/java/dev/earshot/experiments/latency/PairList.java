package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.Numbers;
import dev.earshot.experiments.table.Row;
import dev.earshot.experiments.table.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a matrix that has one or more rows for each pair of places: from, to and the delay. */
final class PairList {
    private static final Pattern FROM = Pattern.compile("(from|src|source|sender|origin|von)( .*)?");
    private static final Pattern TO = Pattern.compile("(to|dst|dest|destination|receiver|target|nach)( .*)?");

    private record Pair(int from, int to) {}

    private final List<String> places = new ArrayList<>();
    private final Map<String, Integer> indices = new HashMap<>();
    private final Map<Pair, Matrix.Cell> cells = new HashMap<>();

    private boolean areSamples;

    private PairList() {}

    /** The matrix, if the header names a column of senders and one of receivers, or each row is two names and a number. */
    static Optional<Matrix> read(Table table, Options options) {
        List<Row> first = table.firstRows();
        boolean plain = first.size() > 1
                && first.stream()
                        .skip(1)
                        .allMatch(row -> row.width() == 3
                                && Numbers.isText(row.cell(0))
                                && Numbers.isText(row.cell(1))
                                && Numbers.isNumber(row.cell(2)));
        if (!plain && first.stream().limit(20).noneMatch(row -> namesEnds(row.cells()))) {
            return Optional.empty();
        }
        Columns columns = new Columns(table, options);
        if (!plain && !namesEnds(columns.names())) {
            return Optional.empty();
        }
        boolean named = namesEnds(columns.names());
        int from = named ? column(columns.names(), FROM).orElseThrow() : 0;
        int to = named ? column(columns.names(), TO).orElseThrow() : 1;
        return Optional.of(new PairList().read(columns, from, to, options));
    }

    private static boolean namesEnds(List<String> names) {
        Optional<Integer> from = column(names, FROM);
        Optional<Integer> to = column(names, TO);
        // "from, to a, to b" is the header of a square
        boolean square = names.size() > 2
                && names.stream()
                        .skip(1)
                        .allMatch(name -> TO.matcher(Names.words(name)).matches());
        return from.isPresent() && to.isPresent() && !square;
    }

    private static Optional<Integer> column(List<String> names, Pattern name) {
        return IntStream.range(0, Math.min(names.size(), 20))
                .filter(column -> name.matcher(Names.words(names.get(column))).matches())
                .boxed()
                .findFirst();
    }

    private Matrix read(Columns columns, int from, int to, Options options) {
        int delays = options.column()
                .map(columns::find)
                .orElseGet(() -> new ColumnChoice(columns)
                        .among(columns.numeric().stream()
                                .filter(column -> column != from && column != to)
                                .toList()));
        areSamples = new ColumnChoice(columns).weights(delays).isEmpty()
                && IntStream.range(0, columns.width())
                        .filter(column -> column != from && column != to)
                        .noneMatch(column -> Percentiles.namesRanks(columns.name(column))
                                || Percentiles.mayLabel(columns, column)
                                || columns.cells(column).stream().anyMatch(ListReader.STATISTIC.asMatchPredicate()));
        Metrics metrics = new Metrics(columns, delays, options);
        long first = columns.body().get(0).line();
        columns.table().forEachWhile(row -> {
            if (row.line() >= first
                    && !row.isComment()
                    && !row.cells().equals(columns.names())
                    && metrics.admits(row)) {
                add(row, new Pair(place(row.cell(from)), place(row.cell(to))), metrics.delay(row), columns);
            }
            return true;
        });
        metrics.requireOne();
        boolean oneDirection = cells.keySet().stream()
                .noneMatch(pair -> pair.from() != pair.to() && cells.containsKey(new Pair(pair.to(), pair.from())));
        List<String> ordered = inOrder();
        int[] index = ordered.stream().mapToInt(this::place).toArray();
        return new Matrix(
                ordered,
                true,
                (p, q) -> cells.getOrDefault(new Pair(index[p], index[q]), new Matrix.Cell("", 0)),
                columns.numbers(delays),
                Names.words(columns.name(delays)),
                Unit.inColumnName(columns.name(delays)).or(() -> Unit.inTitle(columns.title())),
                oneDirection);
    }

    /** Places that are numbered, as 0, 1, … or p0, p1, …, are in the order of their numbers. */
    private List<String> inOrder() {
        return places.stream().allMatch(name -> name.matches("p?[0-9]{1,9}"))
                ? places.stream()
                        .sorted(Comparator.comparingInt(name -> Integer.parseInt(name.replace("p", ""))))
                        .toList()
                : places;
    }

    private void add(Row row, Pair pair, String delay, Columns columns) {
        if (!columns.names().isEmpty() && row.width() > columns.names().size()) {
            throw new IllegalArgumentException(columns.table().where(row) + " has " + row.width()
                    + " cells under a header of " + columns.names().size() + "; put a cell with a comma in quotes");
        }
        Matrix.Cell before = cells.get(pair);
        if (before == null || Numbers.isMissing(before.text())) {
            cells.put(pair, new Matrix.Cell(delay, row.line()));
        } else if (!areSamples) {
            throw new IllegalArgumentException(
                    columns.table().where(row) + " has the same pair of places as line " + before.line()
                            + ", and the rows are statistics or have weights; keep one row for each pair, or one for each sample");
        } else if (!Numbers.isMissing(delay)) {
            cells.put(pair, new Matrix.Cell(delay, row.line(), before));
        }
    }

    private int place(String name) {
        return indices.computeIfAbsent(name, key -> {
            places.add(name);
            return places.size() - 1;
        });
    }
}
