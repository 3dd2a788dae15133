package dev.earshot.experiments.latency;

import dev.earshot.experiments.latency.Options.Direction;
import dev.earshot.experiments.table.Numbers;
import dev.earshot.experiments.table.Row;
import dev.earshot.experiments.table.Separator;
import dev.earshot.experiments.table.Table;
import dev.earshot.runtime.text.TextFile;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads a table with a delay in each row; rows are equally likely unless they have weights or are percentiles. */
final class ListReader {
    static final Pattern STATISTIC =
            Pattern.compile("(?i)(grand |\\w+_)?(total|sum|mean|average|avg|median|min|max|std|stddev"
                    + "|count|m[ií]nim(um|o)|m[aá]xim(um|o)|summe|gesamt|mittelwert|durchschnitt|moyenne):?");

    private final Columns columns;
    private final Table table;
    private final int column;
    private final Scale scale;
    private final Options options;
    private final boolean isColumnGiven;
    private final Metrics metrics;
    private long missing;

    private ListReader(Columns columns, int column, Options options) {
        this.columns = columns;
        this.table = columns.table();
        this.column = column;
        this.options = options;
        this.scale = scale(columns, column, options);
        this.metrics = new Metrics(columns, column, options);
        this.isColumnGiven = options.column().isPresent();
    }

    static DelayFile.Reading read(TextFile file, List<String> head, Options options) {
        Optional<DelayFile.Reading> spectrum = Percentiles.ofHdrHistogram(file, head, options);
        if (spectrum.isPresent()) {
            return ofPercentiles(spectrum.get(), options);
        }
        Columns columns = new Columns(options.table(file, head), options);
        return Percentiles.of(columns, options)
                .map(reading -> ofPercentiles(reading, options))
                .orElseGet(() -> read(columns, options));
    }

    private static DelayFile.Reading ofPercentiles(DelayFile.Reading reading, Options options) {
        if (options.metric().isPresent()) {
            throw new IllegalArgumentException(
                    options.file() + " has percentiles, which the option 'metric' cannot choose");
        }
        return reading;
    }

    /** The scale of a column, with the unit that its name or the title states. */
    static Scale scale(Columns columns, int column, Options options) {
        String name = columns.name(column);
        return new Scale(
                options,
                columns.numbers(column),
                Unit.inColumnName(name).or(() -> Unit.inTitle(columns.title())),
                Names.words(name),
                Direction.ONE_WAY);
    }

    private static DelayFile.Reading read(Columns columns, Options options) {
        ColumnChoice choice = new ColumnChoice(columns);
        Optional<Integer> weights = options.weights().map(columns::find);
        int column = options.column()
                .map(columns::find)
                .orElseGet(() -> choice.among(columns.numeric().stream()
                        .filter(other -> !weights.equals(Optional.of(other)))
                        .toList()));
        if (weights.isEmpty() && options.column().isEmpty()) {
            if (IntStream.range(0, Math.max(2, column)).anyMatch(other -> Percentiles.mayLabel(columns, other))) {
                throw new IllegalArgumentException(options.file()
                        + " may be a table of percentiles; give their column the header 'percentile', or add the option 'column "
                        + columns.label(column) + "' to take all rows as equally likely");
            }
            choice.weights(column).ifPresent(found -> {
                throw new IllegalArgumentException(options.file() + " may be a histogram; add the option 'weights "
                        + columns.label(found) + "', or 'column " + columns.label(column)
                        + "' to take all rows as equally likely");
            });
        }
        ListReader reader = new ListReader(columns, column, options);
        return weights.map(reader::weighted).orElseGet(reader::uniform);
    }

    private DelayFile.Reading uniform() {
        Samples samples = new Samples(table.file().name(), table.file().lines());
        Footer footer = new Footer(columns, column);
        forEachDelay(row -> {
            long nanos = nanos(row);
            samples.add(nanos);
            footer.add(row, nanos);
        });
        if (!isColumnGiven) {
            footer.requireNone();
        }
        return new DelayFile.Reading(samples.links(options), summary(samples.count(), ""));
    }

    private DelayFile.Reading weighted(int weights) {
        Numbers numbers = columns.numbers(weights);
        Weighted weighted = new Weighted(options);
        forEachDelay(row -> {
            long nanos = nanos(row);
            try {
                weighted.add(nanos, numbers.parse(row.cell(weights)).value());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(table.where(row) + ": " + e.getMessage(), e);
            }
        });
        return new DelayFile.Reading(
                weighted.links(), summary(weighted.count(), " weighted by " + columns.label(weights)));
    }

    private long nanos(Row row) {
        return scale.nanos(metrics.delay(row), table.file().name(), row.line());
    }

    private void forEachDelay(Consumer<Row> action) {
        long first = columns.body().get(0).line();
        int width = isColumnGiven || !columns.names().isEmpty() ? columns.width() : narrowest();
        int allowed = columns.names().size() > 1 ? columns.names().size() : width;
        table.forEachWhile(row -> {
            if (row.line() >= first && !row.isComment() && !isRepeatedHeader(row) && metrics.admits(row)) {
                check(row, allowed);
                if (Numbers.isMissing(row.cell(column))) {
                    missing++;
                } else {
                    action.accept(row);
                }
            }
            return true;
        });
        metrics.requireOne();
    }

    /** Without a header, commas or blanks within numbers show as rows that are wider than others. */
    private int narrowest() {
        return table.separator() == Separator.COMMA || table.separator() == Separator.BLANKS
                ? columns.body().stream()
                        .filter(row -> Numbers.isNumber(row.cell(column)))
                        .filter(row -> table.separator() == Separator.BLANKS || isWhole(row.cell(column)))
                        .mapToInt(Row::width)
                        .min()
                        .orElse(columns.width())
                : columns.width();
    }

    private boolean isWhole(String cell) {
        return !cell.contains(".") || columns.cells(column).stream().anyMatch(other -> !other.contains("."));
    }

    private boolean isRepeatedHeader(Row row) {
        return row.cells().equals(columns.names()) && Numbers.isText(row.cell(column));
    }

    private void check(Row row, int allowed) {
        if (row.width() > allowed
                && Numbers.isNumber(row.cell(allowed))
                && (table.separator() == Separator.BLANKS
                        || (table.separator() == Separator.COMMA && splitsNumber(row)))) {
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
        List<Row> body = columns.body();
        return !(body.size() > 1
                        && cell.equals(body.get(0).cell(at))
                        && cell.equals(body.get(1).cell(at)))
                && STATISTIC.matcher(cell).matches();
    }

    /** Whether the row has a delay, and a word where the others have their number. */
    private boolean hasWordForNumber(Row row) {
        return columns.numeric().contains(0) && Numbers.isText(row.cell(0)) && Numbers.isNumber(row.cell(column));
    }

    /** Whether a comma within a number can have moved or cut the delay. */
    private boolean splitsNumber(Row row) {
        return column > 0 || !row.cell(0).contains(".");
    }

    private String summary(int count, String weighting) {
        boolean named = columns.width() > 1 || !columns.names().isEmpty();
        return Names.count(count, "delay") + (named ? " in column " + columns.label(column) : "") + weighting + ", "
                + scale.summary()
                + (missing == 0 ? "" : "; " + Names.count(missing, "row") + " without a value left out")
                + metrics.remark() + scale.hint();
    }
}
