package dev.earshot.cli.log.experiment;

import dev.earshot.cli.console.Table;
import dev.earshot.experiments.report.LatencyText;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.Latencies;
import dev.earshot.experiments.statistics.Pool;
import dev.earshot.experiments.statistics.Quantiles;
import dev.earshot.experiments.statistics.Ratio;
import dev.earshot.experiments.statistics.Statistic;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The measurements of all runs, by protocol. The first protocol is the baseline. */
final class Results {
    private static final int SHOWN_DIGITS = 4;
    private static final int STORED_DIGITS = 9;

    private record Row(long seed, Map<Metric, Double> measured, Latencies latencies) {}

    private final Map<String, List<Row>> runs = new LinkedHashMap<>();

    /** For each other protocol, the row of the baseline that has the same fast paths. */
    private final Map<String, String> likes;

    Results(Map<String, String> likes) {
        this.likes = likes;
    }

    void add(String protocol, long seed, Map<Metric, Double> measured, Latencies latencies) {
        runs.computeIfAbsent(protocol, none -> new ArrayList<>()).add(new Row(seed, measured, latencies));
    }

    /** An estimate with its interval, and its text. */
    private record Figure(Interval value, String text) {
        Figure(Interval value) {
            this(value, number(value.estimate(), SHOWN_DIGITS));
        }
    }

    /** Throughput and latencies are over all commands of all runs; the other figures are medians of the runs. */
    String table() {
        List<List<String>> rows = new ArrayList<>(
                List.of(List.of("", "protocol", "estimate", "95 % interval", "ratio", "with equal paths")));
        List<Pool> pools = runs.values().stream().map(Results::pool).toList();
        addRows(
                rows,
                Metric.THROUGHPUT.label,
                runs.values().stream().map(Results::throughput).toList());
        for (Statistic statistic : Statistic.REPORTED) {
            addRows(
                    rows,
                    "latency " + statistic.name() + ", ms",
                    pools.stream().map(pool -> latency(pool, statistic)).toList());
        }
        addRows(
                rows,
                Metric.LONGEST.label,
                pools.stream()
                        .map(pool -> new Figure(Interval.unbounded(pool.all().at(1) / 1e6)))
                        .toList());
        for (Metric metric : List.of(Metric.MESSAGES, Metric.SYNCS, Metric.LEADERLESS)) {
            addRows(
                    rows,
                    metric.label,
                    runs.values().stream()
                            .map(each -> new Figure(median(each, metric)))
                            .toList());
        }
        return Table.of(rows)
                + LatencyText.legend(pools, Statistic.REPORTED).stream()
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
    }

    /** A row for each protocol, with its ratio to the baseline. */
    private void addRows(List<List<String>> rows, String label, List<Figure> figures) {
        double baseline = figures.get(0).value().estimate();
        List<String> protocols = List.copyOf(runs.keySet());
        for (int i = 0; i < figures.size(); i++) {
            Interval it = figures.get(i).value();
            int like = protocols.indexOf(likes.getOrDefault(protocols.get(i), ""));
            rows.add(List.of(
                    i == 0 ? label : "",
                    protocols.get(i),
                    figures.get(i).text(),
                    it.low() >= 0 ? number(it.low(), SHOWN_DIGITS) + " to " + number(it.high(), SHOWN_DIGITS) : "-",
                    i > 0 ? ratio(it.estimate(), baseline) : "",
                    like < 0
                            ? ""
                            : ratio(it.estimate(), figures.get(like).value().estimate())));
        }
    }

    private static String ratio(double value, double baseline) {
        return baseline > 0 && Double.isFinite(baseline) ? number(value / baseline, SHOWN_DIGITS - 1) : "";
    }

    private static Pool pool(List<Row> rows) {
        return Pool.of(rows.stream()
                        .map(row -> new Pool.Part(row.seed(), row.latencies()))
                        .toList())
                .orElseThrow();
    }

    private static Figure latency(Pool pool, Statistic statistic) {
        Interval nanos = pool.interval(statistic);
        return new Figure(
                new Interval(nanos.low() / 1e6, nanos.estimate() / 1e6, nanos.high() / 1e6),
                new LatencyText(value -> number(value, SHOWN_DIGITS)).estimate(pool, statistic));
    }

    /** All runs last equally long. */
    private static Figure throughput(List<Row> rows) {
        Ratio all = new Ratio();
        rows.forEach(row -> all.add(row.seed(), row.measured().getOrDefault(Metric.THROUGHPUT, 0.0), 1));
        return new Figure(all.interval().orElseThrow());
    }

    private static Interval median(List<Row> rows, Metric metric) {
        return Quantiles.of(rows.stream()
                        .mapToDouble(row -> row.measured().getOrDefault(metric, 0.0))
                        .toArray())
                .interval(0.5);
    }

    /** A line for each run of the default and the named protocols. Names of classes need no quotes. */
    String csv() {
        StringBuilder text = new StringBuilder("protocol,seed");
        for (Metric metric : Metric.values()) {
            text.append(',').append(metric.column);
        }
        Map<String, List<Row>> named = new LinkedHashMap<>(runs);
        runs.keySet().stream().skip(1).filter(row -> !likes.containsKey(row)).forEach(named::remove);
        named.forEach((protocol, rows) -> rows.forEach(row -> {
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
