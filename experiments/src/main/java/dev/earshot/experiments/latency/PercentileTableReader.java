package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.CellSeparator;
import dev.earshot.experiments.table.DecimalMark;
import dev.earshot.experiments.table.TableReader;
import dev.earshot.experiments.table.TableRow;
import dev.earshot.runtime.text.TextFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Reads a table of percentiles. Each value has the weight from the percentile before it up to its own, so the drawn
 * delays have the percentiles of the table. A table without its maximum takes the rest from the option {@code overflow}.
 */
final class PercentileTableReader {
    private static final Pattern HDR_HEADER = Pattern.compile("\\s*Value\\s+Percentile\\s+TotalCount\\s+1/.*");
    private static final Pattern LOAD_TEST_HEADER =
            Pattern.compile("Latency Distribution|Percentage of the requests served .*");
    private static final Pattern LOAD_TEST_ROW =
            Pattern.compile("([0-9]{1,3}(?:\\.[0-9]+)?)% +([0-9.]+[a-z]*)(?: +\\(.*)?");
    private static final Pattern NAME = Pattern.compile(
            "(?!1 )(.* )?((per[cz]en|cen|quan|pc)til(e?s?|en)|ile|pctl|e?cdf|cumulative|percentage served)( .*)?");
    private static final Pattern VAGUE_NAME = Pattern.compile("p|q|pct|percent|percentage|fraction|rank|cum .*|");
    private static final Pattern LABEL =
            Pattern.compile("(?i)(?:(?:latency|rtt|delay)[ _])?(?:(?:t?p|q)\\(?([0-9]{1,5}(?:[.,_][0-9]+)?)\\)?"
                    + "|([0-9]{1,3}(?:[.,][0-9]+)?) ?(?:%(?:ile)?|th|st|nd|rd))"
                    + "(?:[ _](?:percentile|pctl?|latency|rtt|delay))?:?");
    private static final Map<String, Double> WORDS = Map.of("min", 0.0, "median", 50.0, "max", 100.0);
    private static final Set<String> OTHER_STATISTICS = Set.of("count", "mean", "avg", "average", "std", "stddev");

    /** A delay as it is written, and the share of delays up to it. */
    private record Point(double rank, String delay, long line) {}

    private PercentileTableReader() {}

    /** The table that HdrHistogram prints, wherever it stands in the output of a tool such as wrk2. */
    static Optional<DelayFile.Reading> ofHdrHistogram(TextFile file, List<String> head, DelayFileOptions options) {
        int[] headers = IntStream.range(0, head.size())
                .filter(line -> HDR_HEADER.matcher(head.get(line)).matches())
                .map(line -> line + options.skip().orElse(0))
                .toArray();
        if (headers.length == 0) {
            return ofLoadTest(head, options);
        } else if (headers.length > 1 && options.skip().isEmpty()) {
            throw new IllegalArgumentException(
                    file.name() + " has " + headers.length + " tables of percentiles; add" + " the option 'skip "
                            + headers[0] + "' for the first, or 'skip " + headers[1] + "' for the second");
        }
        List<TableRow> rows = new ArrayList<>();
        new TableReader(file, headers[0] + 1, CellSeparator.BLANKS)
                .forEachWhile(row -> !row.isComment()
                        && row.cells().stream().anyMatch(CellNumberParser::isNumber)
                        && rows.size() <= WeightedDelays.MAX_ROWS
                        && rows.add(row)
                        && CellNumberParser.estimate(row.cell(1)) != 1);
        CellNumberParser numbers = CellNumberParser.of(
                options.decimalMark(),
                CellSeparator.BLANKS,
                rows.stream()
                        .flatMap(row -> row.cells().stream())
                        .limit(100_000)
                        .toList());
        List<Point> points = rows.stream()
                .map(row -> new Point(rank(row, 1, numbers, options), row.cell(0), row.line()))
                .toList();
        return Optional.of(reading(points, false, new DelayConverter(options, numbers, Optional.empty(), ""), options));
    }

    /** The few percentiles in a report of wrk or ApacheBench, if it has one such list. */
    private static Optional<DelayFile.Reading> ofLoadTest(List<String> head, DelayFileOptions options) {
        int[] headers = IntStream.range(0, head.size())
                .filter(line -> LOAD_TEST_HEADER.matcher(head.get(line).strip()).matches())
                .toArray();
        if (headers.length != 1) {
            return Optional.empty();
        }
        List<Point> points = new ArrayList<>();
        for (int line = headers[0] + 1; line < head.size(); line++) {
            Matcher row = LOAD_TEST_ROW.matcher(head.get(line).strip());
            if (row.matches()) {
                points.add(new Point(
                        Double.parseDouble(row.group(1)),
                        row.group(2),
                        options.skip().orElse(0) + line + 1L));
            } else if (head.get(line).contains("%")) {
                // a row in another form would be missing from the weights
                return Optional.empty();
            }
        }
        DelayConverter scale = new DelayConverter(
                options, CellNumberParser.of(DecimalMark.POINT), DelayUnit.inTitle(head.get(headers[0])), "");
        return points.isEmpty() ? Optional.empty() : Optional.of(reading(points, true, scale, options));
    }

    /** The reading of a table whose rows or columns are percentiles; empty if it is another table. */
    static Optional<DelayFile.Reading> of(ColumnLayout columns, DelayFileOptions options) {
        if (options.weights().isPresent() || options.saysRowsAreSamples()) {
            return Optional.empty();
        }
        return ranks(columns).map(column -> ofRows(columns, column, options)).or(() -> ofColumns(columns, options));
    }

    /** Whether the rows of a table that is not read as percentiles have labels such as p10 and p25. */
    static boolean mayLabel(ColumnLayout columns, int column) {
        List<Double> ranks = columns.cells(column).stream()
                .flatMap(cell -> label(cell).stream())
                .distinct()
                .toList();
        return ranks.size() > 1
                && !LabelMatcher.words(columns.name(column)).contains("loss")
                && ranks.stream().anyMatch(rank -> rank >= 10)
                && ranks.stream().allMatch(rank -> rank % 5 == 0 || rank < 3 || rank > 95);
    }

    /** The first column that holds percentiles. */
    private static Optional<Integer> ranks(ColumnLayout columns) {
        return IntStream.range(0, columns.width())
                .filter(column -> columns.width() > 1 && holdsRanks(columns, column))
                .boxed()
                .findFirst();
    }

    static boolean namesRanks(String name) {
        return NAME.matcher(LabelMatcher.words(name)).matches()
                && labelInName(name).isEmpty();
    }

    private static boolean holdsRanks(ColumnLayout columns, int column) {
        String name = LabelMatcher.words(columns.name(column));
        if (namesRanks(columns.name(column))) {
            return true;
        }
        double[] labels = columns.cells(column).stream()
                .filter(cell -> LABEL.matcher(cell).matches())
                .mapToDouble(cell -> label(cell).orElseThrow())
                .toArray();
        if (labels.length > 0) {
            // processes are p0, p1, … too, and a share of losses ends in % too
            boolean hasMedian = columns.cells(column).stream().anyMatch(cell -> cell.equalsIgnoreCase("median"));
            boolean descends = column == 0
                    && isAscending(DoubleStream.of(labels).map(rank -> -rank).toArray());
            return (isAscending(labels) || descends || (labels.length == 1 && hasMedian))
                    && DoubleStream.of(labels).anyMatch(rank -> rank >= 75)
                    && !name.contains("loss");
        }
        double[] values = columns.values(column);
        return VAGUE_NAME.matcher(name).matches()
                && (!name.isEmpty() || columns.name(column).equals("%"))
                && isAscending(values)
                && !columns.isIndex(column)
                && values[values.length - 1] <= 100
                && (!name.equals("rank") || values[values.length - 1] <= 1);
    }

    private static boolean isAscending(double[] values) {
        return values.length > 1 && IntStream.range(1, values.length).allMatch(i -> values[i] > values[i - 1]);
    }

    private static DelayFile.Reading ofRows(ColumnLayout columns, int ranks, DelayFileOptions options) {
        List<Integer> others = columns.numeric().stream()
                .filter(column -> column != ranks)
                .filter(column -> !LabelMatcher.key(columns.name(column)).matches("total ?count|1 1 percentile"))
                .toList();
        int delays = options.column().map(columns::find).orElseGet(() -> new DelayColumnChooser(columns).among(others));
        CellNumberParser numbers = columns.numbers(ranks);
        List<Point> points = new ArrayList<>();
        long first = columns.body().get(0).line();
        columns.table().forEachWhile(row -> {
            if (row.line() >= first
                    && !row.isComment()
                    && !OTHER_STATISTICS.contains(LabelMatcher.key(row.cell(ranks)))) {
                points.add(new Point(rank(row, ranks, numbers, options), row.cell(delays), row.line()));
            }
            return points.size() <= WeightedDelays.MAX_ROWS;
        });
        boolean labels =
                columns.cells(ranks).stream().anyMatch(cell -> label(cell).isPresent());
        if (labels && columns.cells(ranks).stream().anyMatch(cell -> cell.matches("0[.,][0-9]+"))) {
            throw new IllegalArgumentException(options.file() + " has fractions and words such as max for percentiles;"
                    + " write all of them as fractions from 0 to 1");
        }
        boolean percent = labels || points.stream().anyMatch(point -> point.rank() > 1);
        if (percent && !labels) {
            HistogramDoubts.ofPercentages(
                    options,
                    columns.name(ranks),
                    points.stream().mapToDouble(Point::rank).max().orElseThrow());
        }
        return reading(points, percent, DelayListReader.scale(columns, delays, options), options);
    }

    /** One row under a header such as {@code min,p50,p99,max}. */
    private static Optional<DelayFile.Reading> ofColumns(ColumnLayout columns, DelayFileOptions options) {
        List<Integer> ranked = columns.numeric().stream()
                .filter(column -> labelInName(columns.name(column)).isPresent())
                .toList();
        boolean tail = ranked.stream()
                .mapToDouble(column -> labelInName(columns.name(column)).orElseThrow())
                .anyMatch(rank -> rank >= 75 && rank < 100);
        if (ranked.size() < 2
                || !tail
                || columns.body().size() > 1
                || options.column().isPresent()) {
            return Optional.empty();
        }
        TableRow row = columns.body().get(0);
        List<Point> points = ranked.stream()
                .map(column -> new Point(labelInName(columns.name(column)).orElseThrow(), row.cell(column), row.line()))
                .toList();
        DelayConverter scale = new DelayConverter(
                options,
                CellNumberParser.of(options.decimalMark(), columns.table().separator(), row.cells()),
                DelayUnit.inColumnName(columns.name(ranked.get(0))).or(() -> DelayUnit.inTitle(columns.title())),
                DelayListReader.heading(columns, ranked.get(0), options));
        return Optional.of(reading(points, true, scale, options));
    }

    private static Optional<Double> labelInName(String name) {
        return Pattern.compile("[\\s_()\\[\\]]+")
                .splitAsStream(name)
                .flatMap(word -> label(word).stream())
                .findFirst();
    }

    /** The percentile that {@code p99.9}, {@code p999}, {@code 99%}, {@code 99th} or {@code max} stands for. */
    private static Optional<Double> label(String text) {
        Matcher label = LABEL.matcher(text);
        if (!label.matches()) {
            return Optional.ofNullable(WORDS.get(text.toLowerCase(Locale.ROOT)));
        }
        String digits = label.group(1) == null ? label.group(2) : label.group(1);
        return Optional.of(Double.parseDouble(
                label.group(1) != null && digits.matches("9[0-9]{2,}")
                        ? digits.substring(0, 2) + "." + digits.substring(2)
                        : digits.replaceAll("[,_]", ".")));
    }

    private static double rank(TableRow row, int column, CellNumberParser numbers, DelayFileOptions options) {
        try {
            return label(row.cell(column))
                    .orElseGet(() -> numbers.parse(row.cell(column)).value());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(options.file() + ":" + row.line() + ": " + e.getMessage(), e);
        }
    }

    private static DelayFile.Reading reading(
            List<Point> points, boolean percent, DelayConverter scale, DelayFileOptions options) {
        List<Point> sorted =
                points.stream().sorted(Comparator.comparingDouble(Point::rank)).toList();
        if (sorted.isEmpty()) {
            throw new IllegalArgumentException(options.file() + " has no percentiles below its header");
        }
        double whole = percent ? 100 : 1;
        WeightedDelays weighted = new WeightedDelays(options);
        double rank = 0;
        long before = 0;
        for (Point point : sorted) {
            long nanos = scale.nanos(point.delay(), options.file(), point.line());
            if (point.rank() < 0 || point.rank() > whole) {
                throw new IllegalArgumentException(
                        options.file() + ":" + point.line() + ": " + point.rank() + " is not a percentile, from 0 to "
                                + (int) whole + "; if it is a count, add the option 'cumulative'");
            } else if (nanos < before) {
                throw new IllegalArgumentException(options.file() + ":" + point.line() + ": the delay " + point.delay()
                        + " is below that of a lower percentile; a file has one table, with percentiles either all"
                        + " from 0 to 1 or all from 0 to 100");
            }
            double upTo =
                    weighted.count() == sorted.size() - 1 && options.overflow().isEmpty() ? whole : point.rank();
            weighted.add(nanos, upTo - rank);
            rank = upTo;
            before = nanos;
        }
        Point last = sorted.get(sorted.size() - 1);
        if (last.rank() < whole) {
            weighted.addOverflow(
                    scale, scale.unchecked(last.delay(), options.file(), last.line()), whole - last.rank(), whole);
        }
        return options.reading(
                weighted.links(), LabelMatcher.count(sorted.size(), "percentile") + ", weighted, " + scale.summary());
    }
}
