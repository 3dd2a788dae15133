package dev.earshot.experiments.latency;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * What a summary says of a table that may be another kind of histogram than its options state. A warning never changes
 * the delays, and is empty if there is no doubt.
 */
@NullMarked
final class HistogramWarnings {
    private static final Pattern COMPLEMENT = Pattern.compile("\\b(ccdf|1 cdf|survival|exceedance)\\b");

    private HistogramWarnings() {}

    /** For rows that are taken as equally likely, although one of the other columns may weight them. */
    static String ofSamples(ColumnLayout columns, int delays, SortOrder order, IntStream others) {
        DelayColumnChooser chooser = new DelayColumnChooser(columns);
        List<String> unused = others.filter(column -> column != delays)
                .filter(column -> columns.numeric().contains(column) || chooser.holdsQuantities(column))
                .mapToObj(columns::label)
                .toList();
        return !unused.isEmpty() && (order.isSorted() || BucketTable.namesBuckets(columns, delays))
                ? "; warning: all rows count alike, but "
                        + (order.isSorted() ? "the delays are sorted" : "the header names buckets")
                        + " beside the unused " + (unused.size() == 1 ? "column " : "columns ")
                        + LabelMatcher.list(unused)
                : "";
    }

    /** For weights, each of which is taken as the share of its own row. */
    static String ofWeights(String name, WeightedDelays weighted) {
        if (COMPLEMENT.matcher(LabelMatcher.words(name)).find()) {
            return "; warning: a complementary CDF has no weights, so subtract its shares from 1 and give it the header cdf";
        }
        return weighted.areWeightsSorted()
                ? "; warning: the weights are sorted, so add the option 'cumulative' if each includes those of shorter"
                        + " delays, or else 'not cumulative'"
                : "";
    }

    /** For a cumulative column that is taken as percentages and ends with this number. */
    static String ofPercentages(String name, double last) {
        return BucketTable.namesCumulative(name) && last != 100
                ? "; warning: the percentages end below 100, so add the option 'cumulative' if they are counts, or else"
                        + " 'not cumulative'"
                : "";
    }
}
