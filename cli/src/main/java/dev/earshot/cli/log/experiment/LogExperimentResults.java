package dev.earshot.cli.log.experiment;

import dev.earshot.cli.console.Table;
import dev.earshot.experiments.report.LatencyText;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Quantiles;
import dev.earshot.experiments.statistics.RatioEstimator;
import dev.earshot.runtime.text.CsvCell;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The measurements of all runs, by protocol. The first protocol is the baseline. */
final class LogExperimentResults {
    private static final int SHOWN_DIGITS = 4;
    private static final int STORED_DIGITS = 9;

    private record Row(long seed, Map<LogExperimentMetric, Double> measured, LatencyHistogram latencies) {}

    private final Map<String, List<Row>> runs = new LinkedHashMap<>();

    /** For each other protocol, the row of the baseline that has the same fast paths. */
    private final Map<String, String> likes;

    LogExperimentResults(Map<String, String> likes) {
        this.likes = likes;
    }

    void add(String protocol, long seed, Map<LogExperimentMetric, Double> measured, LatencyHistogram latencies) {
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
                List.of(List.of("", "algorithm", "estimate", "95 % interval", "ratio", "with equal paths")));
        List<PooledLatencies> pools =
                runs.values().stream().map(LogExperimentResults::pool).toList();
        addRows(
                rows,
                LogExperimentMetric.THROUGHPUT.label,
                runs.values().stream().map(LogExperimentResults::throughput).toList());
        for (LatencyStatistic statistic : LatencyStatistic.REPORTED) {
            addRows(
                    rows,
                    "latency " + statistic.name() + ", ms",
                    pools.stream().map(pool -> latency(pool, statistic)).toList());
        }
        addRows(
                rows,
                LogExperimentMetric.LONGEST.label,
                pools.stream()
                        .map(pool -> new Figure(Interval.unbounded(pool.all().at(1) / 1e6)))
                        .toList());
        for (LogExperimentMetric metric :
                List.of(LogExperimentMetric.MESSAGES, LogExperimentMetric.SYNCS, LogExperimentMetric.LEADERLESS)) {
            addRows(
                    rows,
                    metric.label,
                    runs.values().stream()
                            .map(each -> new Figure(median(each, metric)))
                            .toList());
        }
        return Table.of(rows)
                + LatencyText.legend(pools, LatencyStatistic.REPORTED).stream()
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

    private static PooledLatencies pool(List<Row> rows) {
        return PooledLatencies.of(rows.stream()
                        .map(row -> new PooledLatencies.RunLatencies(row.seed(), row.latencies()))
                        .toList())
                .orElseThrow();
    }

    private static Figure latency(PooledLatencies pool, LatencyStatistic statistic) {
        Interval nanos = pool.interval(statistic);
        return new Figure(
                new Interval(nanos.low() / 1e6, nanos.estimate() / 1e6, nanos.high() / 1e6),
                new LatencyText(value -> number(value, SHOWN_DIGITS)).estimate(pool, statistic));
    }

    /** All runs last equally long. */
    private static Figure throughput(List<Row> rows) {
        RatioEstimator all = new RatioEstimator();
        rows.forEach(row -> all.add(row.seed(), row.measured().getOrDefault(LogExperimentMetric.THROUGHPUT, 0.0), 1));
        return new Figure(all.interval().orElseThrow());
    }

    private static Interval median(List<Row> rows, LogExperimentMetric metric) {
        return Quantiles.of(rows.stream()
                        .mapToDouble(row -> row.measured().getOrDefault(metric, 0.0))
                        .toArray())
                .interval(0.5);
    }

    /** A line for each run of the default and the named protocols.  */
    String csv() {
        StringBuilder text = new StringBuilder("protocol,seed");
        for (LogExperimentMetric metric : LogExperimentMetric.values()) {
            text.append(',').append(metric.column);
        }
        Map<String, List<Row>> named = new LinkedHashMap<>(runs);
        runs.keySet().stream().skip(1).filter(row -> !likes.containsKey(row)).forEach(named::remove);
        named.forEach((protocol, rows) -> rows.forEach(row -> {
            text.append('\n').append(CsvCell.of(protocol)).append(',').append(row.seed());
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
