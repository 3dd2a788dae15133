package dev.earshot.experiments.latency;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Raises a doubt where a table may be a histogram, or another kind of histogram than its options state. */
@NullMarked
final class HistogramDoubts {
    private static final Pattern COMPLEMENT = Pattern.compile("\\b(ccdf|1 cdf|survival|exceedance)\\b");

    private static final Pattern SHARE =
            Pattern.compile("density|proportion|fraction|share|percent(age)?|pct|prob|pdf|pmf|cdf|mass");

    /** Any two numbers are sorted, and so is a trace with one step. */
    private static final int TELLING_VALUES = 3;

    private HistogramDoubts() {}

    /** For rows that are taken as equally likely, although one of the other columns may weight them. */
    static void ofSamples(
            ColumnLayout columns, DelayFileOptions options, int delays, SortOrder order, IntStream others) {
        if (options.saysRowsAreSamples()) {
            return;
        }
        DelayColumnChooser chooser = new DelayColumnChooser(columns);
        List<Integer> unused = others.filter(column -> column != delays)
                .filter(column -> columns.numeric().contains(column) || chooser.holdsQuantities(column))
                .boxed()
                .toList();
        List<Integer> unexplained = unused.stream()
                .filter(column -> !chooser.namesNoWeights(column))
                .toList();
        List<Integer> shares = unused.stream()
                .filter(column ->
                        SHARE.matcher(LabelMatcher.words(columns.name(column))).matches())
                .toList();
        Optional<Integer> weights = chooser.weights(delays);
        String remedy = options.isMatrix()
                ? "; add the option 'weights none' if each row is one measurement"
                : "; add the option 'weights NAME' or 'cumulative' for a histogram, or 'weights none' if each row is one measurement";
        if (!unused.isEmpty() && BucketTable.namesBuckets(columns, delays)) {
            options.doubt("the header names buckets beside " + named(columns, unused) + remedy);
        } else if (order.isSorted() && !unexplained.isEmpty()) {
            options.doubt("the delays are sorted beside " + named(columns, unexplained) + remedy);
        } else if (!shares.isEmpty()) {
            options.doubt("the header names shares in " + named(columns, shares) + remedy);
        } else if (weights.isPresent() && !options.isMatrix()) {
            options.doubt("it may be a histogram; add the option 'weights " + columns.label(weights.get())
                    + "', or 'weights none' to take all rows as equally likely");
        } else if (order.isSorted()
                && order.count() >= TELLING_VALUES
                && !options.isMatrix()
                && options.column().isEmpty()
                && chooser.namesPosition(delays)) {
            options.doubt("its numbers are sorted, and their header may name a clock; add the"
                    + " option 'weights none' if each row is one delay");
        }
    }

    private static String named(ColumnLayout columns, List<Integer> unused) {
        return "the unused " + (unused.size() == 1 ? "column " : "columns ")
                + LabelMatcher.list(unused.stream().map(columns::label).toList());
    }

    /** For weights, each of which is taken as the share of its own row. */
    static void ofWeights(DelayFileOptions options, String name, WeightedDelays weighted) {
        if (options.saysWhetherCumulative()) {
            return;
        }
        if (COMPLEMENT.matcher(LabelMatcher.words(name)).find()) {
            options.doubt("a complementary CDF has no weights; subtract its shares from 1 and give it the header cdf,"
                    + " or add the option 'not cumulative' if they are weights");
        } else if (weighted.areWeightsSorted()) {
            options.doubt("the weights are sorted; add the option 'cumulative' if each includes those of shorter"
                    + " delays, or else 'not cumulative'");
        }
    }

    /** For a cumulative column that is taken as percentages and ends with this number. */
    static void ofPercentages(DelayFileOptions options, String name, double last) {
        if (!options.saysWhetherCumulative() && BucketTable.namesCumulative(name) && last != 100) {
            options.doubt("the percentages end below 100; add the option 'cumulative' if they are counts, or else"
                    + " 'not cumulative'");
        }
    }
}
