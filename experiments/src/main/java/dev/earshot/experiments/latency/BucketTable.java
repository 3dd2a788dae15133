package dev.earshot.experiments.latency;

import static dev.earshot.experiments.latency.DelayColumnChooser.only;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.TableRow;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A table taken as a histogram.
 *
 * @param bounds the column of the buckets' upper bounds, counted from 0
 * @param counts the column of their counts or shares
 */
@NullMarked
record BucketTable(ColumnLayout columns, DelayFileOptions options, int bounds, int counts) {
    private static final Pattern BOUND_NAME =
            Pattern.compile("(le|leq|less (than )?or equal)( (in )?\\p{L}?s| \\p{L}*seconds)?");
    private static final Pattern BOUND_SUFFIX = Pattern.compile("(.* )?" + BOUND_NAME.pattern());
    private static final Pattern COUNT_NAME =
            Pattern.compile("\\b([ck]um|cumsum|(a|ac)?[ck]umul\\p{L}*|e?cdf|running (total|sum|count))\\b");
    private static final Pattern RELATION = Pattern.compile("^(<=?|≤)\\s*");

    /**
     * By the options, else by the names of the columns; empty if those leave a choice. Their order does not tell: both
     * columns rise, and tools write either first.
     */
    static Optional<BucketTable> of(ColumnLayout columns, DelayFileOptions options) {
        Optional<Integer> counts = options.weights().map(columns::find);
        List<Integer> candidates = numeric(columns).stream()
                .filter(column -> !counts.equals(Optional.of(column)))
                .toList();
        return options.column()
                .map(columns::find)
                .or(() -> only(candidates, column -> namesBounds(columns.name(column))))
                .or(() -> likelyBounds(columns, candidates))
                .flatMap(bounds -> counts.or(() -> only(candidates, column -> column != bounds))
                        .or(() -> only(candidates, column -> column != bounds && namesCumulative(columns.name(column))))
                        .map(column -> new BucketTable(columns, options, bounds, column)));
    }

    /** Whether a column is named le, or as bins. Beside other delays, bins are mostly intervals of time. */
    static boolean namesBuckets(ColumnLayout columns, int delays) {
        return IntStream.range(0, columns.width())
                .anyMatch(column -> mentionsBounds(columns.name(column))
                        || (DelayColumnChooser.namesBins(columns.name(column))
                                && (column == delays || !namesPlainDelays(columns.name(delays)))));
    }

    /** Whether the table has a column le or a bound +Inf, as those of Prometheus do. */
    static boolean isOfPrometheus(ColumnLayout columns) {
        return columns.names().stream().anyMatch(BucketTable::mentionsBounds)
                || (columns.width() > 1
                        && columns.body().stream()
                                .flatMap(row -> row.cells().stream())
                                .anyMatch(CumulativeHistogram::isInfinite));
    }

    private static List<Integer> numeric(ColumnLayout columns) {
        return IntStream.range(0, columns.width())
                .boxed()
                .filter(column ->
                        columns.cells(column).stream().map(BucketTable::bare).anyMatch(CellNumberParser::isNumber))
                .toList();
    }

    /**
     * The only column that is named as bins or delays, else the only one that is not named as counts. It is empty if
     * another column, such as label_le, may have the bounds.
     */
    private static Optional<Integer> likelyBounds(ColumnLayout columns, List<Integer> candidates) {
        if (hasQuantitiesInText(columns)) {
            return Optional.empty();
        }
        List<Integer> named = candidates.stream()
                .filter(column -> !mayNameCounts(columns.name(column)))
                .filter(column ->
                        DelayColumnChooser.namesBins(columns.name(column)) || namesPlainDelays(columns.name(column)))
                .toList();
        return only(named.isEmpty() ? candidates : named, column -> !namesCounts(columns.name(column)))
                .filter(bounds -> candidates.stream()
                        .filter(other -> !other.equals(bounds))
                        .map(columns::name)
                        .noneMatch(other -> mentionsBounds(other) && !namesCounts(other)));
    }

    /** Cells such as 20-40ms may be the bounds, and a column of numbers only the buckets' index. */
    private static boolean hasQuantitiesInText(ColumnLayout columns) {
        List<Integer> numeric = numeric(columns);
        return IntStream.range(0, columns.width())
                .filter(column -> !numeric.contains(column))
                .anyMatch(new DelayColumnChooser(columns)::holdsQuantities);
    }

    /** True of rtt_ms. False of rtt_count, and of rtt_bucket, which may have bounds or counts. */
    private static boolean namesPlainDelays(String name) {
        return DelayColumnChooser.namesDelays(name) && !mayNameCounts(name) && !hasWord(name, "bucket");
    }

    private static boolean namesCounts(String name) {
        return namesCumulative(name) || hasWord(name, "count");
    }

    private static boolean mayNameCounts(String name) {
        return namesCounts(name) || (hasWord(name, "total") && !DelayColumnChooser.namesDelays(name));
    }

    private static boolean hasWord(String name, String word) {
        return LabelMatcher.words(name).matches("(.* )?" + word + "s?( .*)?");
    }

    /** True of le, and also of rtt_le and requests_le: the table is cumulative, but this column may have its counts. */
    private static boolean mentionsBounds(String name) {
        return BOUND_SUFFIX.matcher(LabelMatcher.words(name)).matches();
    }

    private static boolean namesBounds(String name) {
        return BOUND_NAME.matcher(LabelMatcher.words(name)).matches();
    }

    static boolean namesCumulative(String name) {
        return COUNT_NAME.matcher(LabelMatcher.words(name)).find();
    }

    private static String bare(String cell) {
        return RELATION.matcher(cell).replaceFirst("");
    }

    /** Visits the rows of the chosen metric, up to one more than a histogram may have. */
    private void forEachRow(Consumer<TableRow> action) {
        long first = columns.body().get(0).line();
        MetricRowFilter metrics = new MetricRowFilter(columns, bounds, options);
        int[] visited = {0};
        columns.table().forEachWhile(row -> {
            if (row.line() >= first
                    && !row.isComment()
                    && !row.cells().equals(columns.names())
                    && metrics.admits(row)) {
                action.accept(row);
                visited[0]++;
            }
            return visited[0] <= WeightedDelays.MAX_ROWS;
        });
    }

    DelayFile.Reading readCumulative() {
        CumulativeHistogram histogram =
                new CumulativeHistogram(options, DelayListReader.scale(columns, bounds, options));
        options.noteWeights(columns, counts);
        MetricRowFilter units = new MetricRowFilter(columns, bounds, options);
        CellNumberParser numbers = columns.numbers(counts);
        forEachRow(row -> histogram.add("", bare(units.delay(row)), count(row, numbers), row.line()));
        return histogram.reading();
    }

    private double count(TableRow row, CellNumberParser numbers) {
        try {
            return numbers.parse(row.cell(counts)).value();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(columns.table().where(row) + ": " + e.getMessage(), e);
        }
    }
}
