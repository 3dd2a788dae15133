package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.CellSeparator;
import dev.earshot.experiments.table.TableReader;
import dev.earshot.experiments.table.TableRow;
import dev.earshot.runtime.text.TextFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a table with a delay in each row; rows are equally likely unless they have weights or are percentiles. */
final class DelayListReader {
    static final Pattern STATISTIC =
            Pattern.compile("(?i)(grand |\\w+_)?(total|sum|mean|average|avg|median|min|max|std|stddev"
                    + "|count|m[ií]nim(um|o)|m[aá]xim(um|o)|summe|gesamt|mittelwert|durchschnitt|moyenne):?");

    private final ColumnLayout columns;
    private final TableReader table;
    private final int column;
    private final DelayConverter scale;
    private final DelayFileOptions options;
    private final boolean isColumnGiven;
    private final MetricRowFilter metrics;
    private long delays;
    private long missing;

    private DelayListReader(ColumnLayout columns, int column, DelayFileOptions options) {
        this.columns = columns;
        this.table = columns.table();
        this.column = column;
        this.options = options;
        this.scale = scale(columns, column, options);
        this.metrics = new MetricRowFilter(columns, column, options);
        this.isColumnGiven = options.column().isPresent();
    }

    static DelayFile.Reading read(TextFile file, List<String> head, DelayFileOptions options) {
        if (options.isCumulative()) {
            return cumulative(file, head, options);
        } else if (!options.stored && !options.saysWhetherCumulative()) {
            PrometheusTextReader.requireNoBuckets(file, head, options);
        }
        Optional<DelayFile.Reading> spectrum = PercentileTableReader.ofHdrHistogram(file, head, options);
        if (spectrum.isPresent()) {
            return ofPercentiles(spectrum.get(), options);
        }
        ColumnLayout columns = new ColumnLayout(options.table(file, head), options);
        try {
            return PercentileTableReader.of(columns, options)
                    .map(reading -> ofPercentiles(reading, options))
                    .orElseGet(() -> read(columns, options));
        } catch (IllegalArgumentException e) {
            if (options.saysWhetherCumulative() || !BucketTable.isOfPrometheus(columns)) {
                throw e;
            }
            throw new IllegalArgumentException(
                    options.file()
                            + " looks like a cumulative histogram; if it is one, add the option 'cumulative'; otherwise, "
                            + e.getMessage(),
                    e);
        }
    }

    private static DelayFile.Reading cumulative(TextFile file, List<String> head, DelayFileOptions options) {
        if (PrometheusTextReader.is(head)) {
            return PrometheusTextReader.read(file, options);
        }
        ColumnLayout columns = new ColumnLayout(options.table(file, head), options);
        return BucketTable.of(columns, options)
                .orElseThrow(() -> new IllegalArgumentException(options.file()
                        + " needs a row for each cumulative bucket; name its bounds with the option 'column NAME',"
                        + " and its counts with 'weights NAME'; " + columns.example()))
                .readCumulative();
    }

    private static DelayFile.Reading ofPercentiles(DelayFile.Reading reading, DelayFileOptions options) {
        if (options.metric().isPresent()) {
            throw new IllegalArgumentException(
                    options.file() + " has percentiles, which the option 'metric' cannot choose");
        }
        return reading;
    }

    /** The scale of a column, with the unit that its name or the title states. */
    static DelayConverter scale(ColumnLayout columns, int column, DelayFileOptions options) {
        String name = columns.name(column);
        options.noteColumn(columns, column);
        return new DelayConverter(
                options,
                columns.numbers(column),
                DelayUnit.inColumnName(name).or(() -> DelayUnit.inTitle(columns.title())),
                heading(columns, column, options));
    }

    /** The words that may say whether a column has round trips: its name, or else the title and the name of its metric. */
    static String heading(ColumnLayout columns, int column, DelayFileOptions options) {
        String name = LabelMatcher.words(columns.name(column));
        String metric = options.metric().orElse("");
        return DelayConverter.namesDirection(name) ? name : LabelMatcher.words(columns.title() + " " + metric);
    }

    private static DelayFile.Reading read(ColumnLayout columns, DelayFileOptions options) {
        DelayColumnChooser choice = new DelayColumnChooser(columns);
        Optional<Integer> weights = options.weights().map(columns::find);
        Optional<Integer> times = options.time().map(columns::find);
        int column = options.column()
                .map(columns::find)
                .orElseGet(() -> choice.among(columns.numeric().stream()
                        .filter(other -> !weights.equals(Optional.of(other)) && !times.equals(Optional.of(other)))
                        .toList()));
        if (weights.isEmpty() && options.column().isEmpty() && !options.saysRowsAreSamples()) {
            if (IntStream.range(0, Math.max(2, column))
                    .anyMatch(other -> PercentileTableReader.mayLabel(columns, other))) {
                throw new IllegalArgumentException(
                        options.file()
                                + " may be a table of percentiles; give their column the header 'percentile', or add the option 'weights none' to take all rows as equally likely");
            }
        }
        if (times.equals(Optional.of(column))) {
            throw new IllegalArgumentException("the options 'time' and 'column' both name column "
                    + columns.label(column) + " of " + options.file() + "; 'time' is for when each delay was measured");
        }
        DelayListReader reader = new DelayListReader(columns, column, options);
        return weights.map(reader::weighted)
                .orElseGet(() -> options.isTimed() ? reader.timed(times) : reader.uniform());
    }

    private DelayFile.Reading uniform() {
        DelaySamples samples =
                new DelaySamples(table.file().name(), table.file().lines());
        SortOrder order = new SortOrder();
        forEachSample(
                (row, nanos) -> {
                    samples.add(nanos);
                    order.add((double) nanos);
                },
                row -> {},
                line -> {});
        HistogramDoubts.ofSamples(columns, options, column, order, IntStream.range(0, columns.width()));
        if (options.isTrace()) {
            options.requireClock(
                    new DelayColumnChooser(columns).possibleTimes(column).map(columns::option));
        }
        return options.reading(samples.links(), summary(""));
    }

    private DelayFile.Reading timed(Optional<Integer> times) {
        TimedTrace trace = new TimedTrace(options);
        ToDoubleFunction<TableRow> clock = times.map(this::clockIn).orElseGet(() -> {
            double interval = (double) options.interval().orElseThrow();
            return row -> interval * trace.rows();
        });
        forEachSample(
                (row, nanos) -> trace.add(clock.applyAsDouble(row), nanos, row.line()),
                row -> {
                    if (times.map(found -> !CellNumberParser.isMissing(row.cell(found)))
                            .orElse(true)) {
                        trace.add(clock.applyAsDouble(row), TimedTrace.LOST, row.line());
                    }
                },
                line -> {
                    if (times.isEmpty() && options.emptyLinesAreLost()) {
                        trace.add(clock.applyAsDouble(new TableRow(line, List.of())), TimedTrace.LOST, line);
                    } else if (times.isEmpty() && !options.saysWhatEmptyLinesAre()) {
                        options.doubt(
                                "an empty line among its rows may take an interval; add the option 'empty lines lost'"
                                        + " if it is a lost probe, or else 'empty lines skipped'");
                    }
                });
        return trace.reading(summary(""));
    }

    private ToDoubleFunction<TableRow> clockIn(int times) {
        TimestampParser parser = new TimestampParser(options, columns.name(times), columns.numbers(times));
        return row -> parser.sinceFirst(row.cell(times), row.line());
    }

    private void forEachSample(
            ObjLongConsumer<TableRow> action, Consumer<TableRow> withoutValue, LongConsumer emptyLine) {
        SummaryRowDetector footer = new SummaryRowDetector(columns, column);
        forEachDelay(
                (row, nanos) -> {
                    action.accept(row, nanos);
                    footer.add(row, nanos);
                },
                withoutValue,
                emptyLine);
        if (!isColumnGiven) {
            footer.requireNone();
        }
    }

    private DelayFile.Reading weighted(int weights) {
        CellNumberParser numbers = columns.numbers(weights);
        WeightedDelays weighted = new WeightedDelays(options);
        forEachDelay(
                (row, nanos) -> {
                    try {
                        weighted.add(nanos, numbers.parse(row.cell(weights)).value());
                    } catch (IllegalArgumentException e) {
                        throw new IllegalArgumentException(table.where(row) + ": " + e.getMessage(), e);
                    }
                },
                row -> {},
                line -> {});
        HistogramDoubts.ofWeights(options, columns.name(weights), weighted);
        return options.reading(weighted.links(), summary(" weighted by " + columns.label(weights)));
    }

    private long nanos(TableRow row) {
        return scale.nanos(metrics.delay(row), table.file().name(), row.line());
    }

    private void forEachDelay(
            ObjLongConsumer<TableRow> action, Consumer<TableRow> withoutValue, LongConsumer emptyLine) {
        long first = columns.body().get(0).line();
        int width = isColumnGiven || !columns.names().isEmpty() ? columns.width() : narrowest();
        int allowed = columns.names().size() > 1 ? columns.names().size() : width;
        long[] previous = {first};
        RowLabels labels = new RowLabels(columns, options, Set.of(column));
        LossColumns losses = new LossColumns(columns);
        table.forEachWhile(row -> {
            for (long line = previous[0] + 1; line < row.line(); line++) {
                emptyLine.accept(line);
            }
            previous[0] = Math.max(first, row.line());
            if (row.line() >= first && !row.isComment() && !isRepeatedHeader(row) && metrics.admits(row)) {
                check(row, allowed);
                losses.add(row);
                long nanos = CellNumberParser.isMissing(row.cell(column)) ? TimedTrace.LOST : nanos(row);
                // a bucket at 0 may be empty, so its weight decides
                if (nanos == TimedTrace.LOST || (options.weights().isEmpty() && !options.isMeasured(nanos))) {
                    missing++;
                    withoutValue.accept(row);
                } else {
                    delays++;
                    labels.add(row);
                    action.accept(row, nanos);
                }
            }
            return true;
        });
        metrics.requireOne();
        options.noteLost((double) missing, (double) delays);
        losses.noteIn(options);
    }

    /** Without a header, commas or blanks within numbers show as rows that are wider than others. */
    private int narrowest() {
        return table.separator() == CellSeparator.COMMA || table.separator() == CellSeparator.BLANKS
                ? columns.body().stream()
                        .filter(row -> CellNumberParser.isNumber(row.cell(column)))
                        .filter(row -> table.separator() == CellSeparator.BLANKS || isWhole(row.cell(column)))
                        .mapToInt(TableRow::width)
                        .min()
                        .orElse(columns.width())
                : columns.width();
    }

    private boolean isWhole(String cell) {
        return !cell.contains(".") || columns.cells(column).stream().anyMatch(other -> !other.contains("."));
    }

    private boolean isRepeatedHeader(TableRow row) {
        return row.cells().equals(columns.names()) && CellNumberParser.isText(row.cell(column));
    }

    private void check(TableRow row, int allowed) {
        if (row.width() > allowed
                && CellNumberParser.isNumber(row.cell(allowed))
                && (table.separator() == CellSeparator.BLANKS
                        || (table.separator() == CellSeparator.COMMA && splitsNumber(row)))) {
            throw new IllegalArgumentException(
                    table.where(row) + " has " + row.width() + " cells where the table has " + allowed
                            + "; put a number with a comma in quotes, or add the option 'decimal comma' or 'column N'");
        }
        for (int i = 0; i < column && i < row.width(); i++) {
            String cell = row.cell(i);
            if (cell.length() >= 3
                    && Character.isLetter(cell.charAt(0))
                    && (isStatistic(cell, i) || (i == 0 && hasWordForNumber(row)))) {
                throw new IllegalArgumentException(
                        table.where(row) + ": '" + cell + "' is a statistic and no measurement; remove the row");
            }
        }
    }

    /** A name that all rows have, such as rtt_avg, is that of a series. */
    private boolean isStatistic(String cell, int at) {
        List<TableRow> body = columns.body();
        return !(body.size() > 1
                        && cell.equals(body.get(0).cell(at))
                        && cell.equals(body.get(1).cell(at)))
                && STATISTIC.matcher(cell).matches();
    }

    /** Whether the row has a delay, and a word where the others have their number. */
    private boolean hasWordForNumber(TableRow row) {
        return columns.numeric().contains(0)
                && CellNumberParser.isText(row.cell(0))
                && CellNumberParser.isNumber(row.cell(column));
    }

    /** Whether a comma within a number can have moved or cut the delay. */
    private boolean splitsNumber(TableRow row) {
        return column > 0 || !row.cell(0).contains(".");
    }

    private String summary(String weighting) {
        boolean named = columns.width() > 1 || !columns.names().isEmpty();
        return LabelMatcher.count(delays, "delay") + (named ? " in column " + columns.label(column) : "") + weighting
                + ", "
                + scale.summary()
                + (missing == 0 ? "" : "; " + LabelMatcher.count(missing, "row") + " without a value left out")
                + metrics.remark();
    }
}
