package dev.earshot.cli.log.experiment;

import dev.earshot.cli.console.Table;
import dev.earshot.runtime.statistics.Interval;
import dev.earshot.runtime.statistics.Quantiles;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The measurements of all runs, by protocol. The first protocol is the baseline. */
final class Results {
    private static final int SHOWN_DIGITS = 4;
    private static final int STORED_DIGITS = 9;

    private record Row(long seed, Map<Metric, Double> measured) {}

    private final Map<String, List<Row>> runs = new LinkedHashMap<>();

    void add(String protocol, long seed, Map<Metric, Double> measured) {
        runs.computeIfAbsent(protocol, none -> new ArrayList<>()).add(new Row(seed, measured));
    }

    /** For each metric and protocol the median of the runs, its interval, and its ratio to the baseline's. */
    String table() {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("", "protocol", "median", "95 % interval", "ratio")));
        for (Metric metric : Metric.values()) {
            double baseline = median(runs.values().iterator().next(), metric).estimate();
            String label = metric.label;
            for (Map.Entry<String, List<Row>> each : runs.entrySet()) {
                Interval median = median(each.getValue(), metric);
                boolean hasInterval = median.low() >= 0;
                boolean hasRatio = label.isEmpty() && baseline > 0 && Double.isFinite(baseline);
                rows.add(List.of(
                        label,
                        each.getKey(),
                        number(median.estimate(), SHOWN_DIGITS),
                        hasInterval
                                ? number(median.low(), SHOWN_DIGITS) + " to " + number(median.high(), SHOWN_DIGITS)
                                : "-",
                        hasRatio ? number(median.estimate() / baseline, SHOWN_DIGITS - 1) : ""));
                label = "";
            }
        }
        return Table.of(rows);
    }

    private static Interval median(List<Row> rows, Metric metric) {
        return Quantiles.of(rows.stream()
                        .mapToDouble(row -> row.measured().getOrDefault(metric, 0.0))
                        .toArray())
                .interval(0.5);
    }

    /** A line for each run. Protocols are named by their classes, so no cell needs quotes. */
    String csv() {
        StringBuilder text = new StringBuilder("protocol,seed");
        for (Metric metric : Metric.values()) {
            text.append(',').append(metric.column);
        }
        runs.forEach((protocol, rows) -> rows.forEach(row -> {
            text.append('\n').append(protocol).append(',').append(row.seed());
            row.measured().values().forEach(value -> text.append(',').append(number(value, STORED_DIGITS)));
        }));
        return text.append('\n').toString();
    }

    private static String number(double value, int digits) {
        return Double.isInfinite(value)
                ? "inf"
                : new BigDecimal(value, new MathContext(digits))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
