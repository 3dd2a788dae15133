package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.runtime.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a file that looks like a cumulative histogram, unless an option says whether it is one. Such a file is never
 * read as cumulative unasked, because the same text of a delay must mean the same in a stored study.
 */
@NullMarked
final class CumulativeDetector {
    /** The label le as CSV, JSON and line protocols write it. */
    private static final Pattern BOUND_LABEL = Pattern.compile("\\ble(=|\"+: ?)[\\\\\"]*[0-9+]");

    private static final Pattern HEADER_OF_BOUNDS =
            Pattern.compile("[0-9]\\p{L}{0,2}\"?[,;\t]\"?(\\+Inf|le_inf)\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern COMPLEMENT = Pattern.compile("\\b(ccdf|1 cdf|survival|exceedance)\\b");
    private static final Pattern SHARE = Pattern.compile("(?i)%|per ?cent|pct|tile");
    private static final Pattern COUNT = Pattern.compile("(?i)count|total|sum|samples|requests");

    /** Rounded rates, and a scrape during which counters move, let cumulative counts fall by up to this share. */
    private static final double DIP = 0.02;

    /** Smaller weights are equal by chance or by choice, as in 1, 2, 3, 3. */
    private static final int MIN_REPEATED_COUNT = 100;

    /** A table of percentiles reaches the tail, so a column that ends below this holds counts. */
    private static final int MIN_LAST_PERCENTILE = 90;

    private record Row(double bound, double count) {}

    private final List<Row> rows = new ArrayList<>();
    private final BucketTable table;
    private final String name;
    /** In the order of their bounds, and summed where bounds repeat. */
    private final double[] counts;

    private final boolean hasInfiniteBound;

    private CumulativeDetector(BucketTable table) {
        Map<Double, Double> byBound = new TreeMap<>();
        CellNumberParser numbers = table.columns().numbers(table.counts());
        table.forEachRow(row -> {
            double bound = magnitude(table.bound(row));
            double count = countOrNaN(row.cell(table.counts()), numbers);
            if (!Double.isNaN(bound) && !Double.isNaN(count)) {
                rows.add(new Row(bound, count));
                byBound.merge(bound, count, Double::sum);
            }
        });
        this.table = table;
        this.name = table.columns().name(table.counts());
        this.counts = byBound.values().stream().mapToDouble(Double::doubleValue).toArray();
        this.hasInfiniteBound = byBound.containsKey(Double.POSITIVE_INFINITY);
    }

    private static double countOrNaN(String cell, CellNumberParser numbers) {
        try {
            return numbers.parse(cell).value();
        } catch (IllegalArgumentException e) {
            // the reader reports it, with its line
            return Double.NaN;
        }
    }

    private static double magnitude(String bound) {
        return CumulativeHistogram.isInfinite(bound)
                ? Double.POSITIVE_INFINITY
                : DelayUnit.of(bound).map(DelayUnit::nanos).orElseGet(() -> CellNumberParser.estimate(bound));
    }

    /** Refuses a file that has buckets in another form than a column of bounds. */
    static void checkText(TextFile file, List<String> head, DelayFileOptions options) {
        String metric = options.metric().filter(name -> !name.equals("all")).orElse("");
        boolean labelled = head.stream()
                .anyMatch(line -> !line.startsWith("#")
                        && line.contains(metric)
                        && BOUND_LABEL.matcher(line).find());
        if (PrometheusTextReader.is(head) && PrometheusTextReader.hasBuckets(file, options, metric)) {
            throw refusal(options, "its lines have the label le");
        } else if (labelled || HEADER_OF_BOUNDS.matcher(head.get(0)).find()) {
            throw new IllegalArgumentException(
                    options.file() + " looks like a cumulative histogram in a layout that cannot be read; write a row"
                            + " for each bucket under the header le,count and add the option 'cumulative', or else add 'not cumulative'");
        }
    }

    /** Gives the ordinary reading of a table, unless the table looks cumulative. */
    static DelayFile.Reading checkTable(
            ColumnLayout columns, DelayFileOptions options, Supplier<DelayFile.Reading> ordinary) {
        Optional<BucketTable> table = BucketTable.guess(columns, options);
        Optional<Integer> ranks = PercentileTableReader.ranks(columns);
        boolean unweighted = options.weights().isEmpty();
        if (unweighted && ranks.isPresent()) {
            table.ifPresent(it ->
                    new CumulativeDetector(new BucketTable(columns, options, it.bounds(), ranks.get())).checkRanks());
            return ordinary.get();
        } else if (unweighted && risesAlongNamedBounds(columns, options)) {
            throw refusal(options, "it has a column of upper bounds");
        } else if (!unweighted) {
            table.map(CumulativeDetector::new).ifPresent(CumulativeDetector::checkCounts);
            return ordinary.get();
        }
        try {
            return ordinary.get();
        } catch (IllegalArgumentException e) {
            // its advice alone would lead to the counts as weights or as delays
            if (table.map(CumulativeDetector::new)
                    .filter(CumulativeDetector::looksCumulative)
                    .isPresent()) {
                throw new IllegalArgumentException(
                        options.file()
                                + " looks like a cumulative histogram; if it is one, add the option 'cumulative'; otherwise, "
                                + e.getMessage(),
                        e);
            }
            throw e;
        }
    }

    private static boolean risesAlongNamedBounds(ColumnLayout columns, DelayFileOptions options) {
        return IntStream.range(0, columns.width())
                .filter(bounds -> BucketTable.mentionsBounds(columns.name(bounds))
                        || (options.column().isEmpty() && areBinsWithoutDelays(columns, bounds)))
                .anyMatch(bounds -> IntStream.range(0, columns.width())
                        .filter(counts -> counts != bounds)
                        .anyMatch(counts ->
                                new CumulativeDetector(new BucketTable(columns, options, bounds, counts)).rises()));
    }

    /** Beside a column of delays, buckets are mostly intervals of time, as in the result of a query. */
    private static boolean areBinsWithoutDelays(ColumnLayout columns, int bins) {
        return DelayColumnChooser.namesBins(columns.name(bins))
                && IntStream.range(0, columns.width())
                        .noneMatch(other -> other != bins && BucketTable.namesPlainDelays(columns.name(other)));
    }

    /** Refuses weights that look cumulative, and gives the summary's remark on those that only may be. */
    static String checkWeights(BucketTable table) {
        if (table.options().saysWhetherCumulative()) {
            return "";
        }
        CumulativeDetector detector = new CumulativeDetector(table);
        if (table.options().doubtsCumulative()) {
            detector.checkCounts();
        }
        return detector.mayBeCumulative()
                ? "; the weights never fall: if each includes those before it, add the option 'cumulative'"
                : "";
    }

    private void checkCounts() {
        checkComplement();
        if (looksCumulative()) {
            throw refusalOfCounts();
        }
    }

    private boolean looksCumulative() {
        if (isNamedCumulative()) {
            return neverFalls() || risesInEachSeries();
        }
        return (neverFalls() && (hasInfiniteBound || endsWithEmptyBucket())) || (mayBeCumulative() && endsAtWhole());
    }

    /** Weights that sum to 1 or 100 are probabilities, however they rise. */
    private boolean mayBeCumulative() {
        double sum = DoubleStream.of(counts).sum();
        return rises() && Math.abs(sum - 1) > 1e-6 && Math.abs(sum - 100) > 1e-6;
    }

    /** Series that follow each other may have different bounds, so that their sums fall. */
    private boolean risesInEachSeries() {
        int[] continued = IntStream.range(1, rows.size())
                .filter(i -> rows.get(i).bound() > rows.get(i - 1).bound())
                .toArray();
        return 2 * continued.length > rows.size()
                && IntStream.of(continued)
                        .allMatch(i -> rows.get(i).count() >= rows.get(i - 1).count());
    }

    /** A CDF is read rightly as percentiles, but cumulative counts would be taken for percentages. */
    private void checkRanks() {
        checkComplement();
        if (!rises()) {
            return;
        }
        boolean areCounts = BucketTable.namesCumulative(name)
                && !SHARE.matcher(name).find()
                && last() > 1
                && last() != 100
                && (last() > 100
                        || last() < MIN_LAST_PERCENTILE
                        || COUNT.matcher(name).find());
        if (areCounts || hasInfiniteBound) {
            throw refusalOfCounts();
        }
    }

    private void checkComplement() {
        if (COMPLEMENT.matcher(LabelMatcher.words(name)).find()) {
            throw new IllegalArgumentException(
                    table.options().file() + " has a complementary cumulative distribution in column "
                            + table.columns().label(table.counts())
                            + "; subtract its shares from 1, and give it the header cdf");
        }
    }

    private boolean isNamedCumulative() {
        return BucketTable.mentionsBounds(table.columns().name(table.bounds()))
                || BucketTable.namesCumulative(name + " " + table.columns().title());
    }

    private boolean neverFalls() {
        return counts.length > 1 && steps().allMatch(step -> step >= -DIP * last());
    }

    private boolean rises() {
        return neverFalls() && counts[0] < last();
    }

    /**
     * As a weight, its count would draw delays that were never measured. Weights that are all equal are an even mix of
     * delays, unless those are called buckets.
     */
    private boolean endsWithEmptyBucket() {
        return last() >= MIN_REPEATED_COUNT
                && last() == counts[counts.length - 2]
                && (rises() || DelayColumnChooser.namesBins(table.columns().name(table.bounds())));
    }

    /** Shares that end at 1 or 100 % and sum to more are no probabilities. */
    private boolean endsAtWhole() {
        return counts.length > 2
                && (last() == 1 || (last() == 100 && SHARE.matcher(name).find()))
                && counts[counts.length - 2] > 0;
    }

    private DoubleStream steps() {
        return IntStream.range(1, counts.length).mapToDouble(i -> counts[i] - counts[i - 1]);
    }

    private double last() {
        return counts[counts.length - 1];
    }

    private IllegalArgumentException refusalOfCounts() {
        return refusal(
                table.options(), "column " + table.columns().label(table.counts()) + " never falls as the delays rise");
    }

    private static IllegalArgumentException refusal(DelayFileOptions options, String reason) {
        return new IllegalArgumentException(options.file() + " looks like a cumulative histogram, since " + reason
                + "; add the option 'cumulative' if each count includes those of shorter delays, or else 'not cumulative'"
                + (options.column().isEmpty() && options.weights().isEmpty() ? " and 'column NAME'" : ""));
    }
}
