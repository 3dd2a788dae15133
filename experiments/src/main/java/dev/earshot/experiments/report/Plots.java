package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.plot.LineStyle;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.plot.Plot.Point;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Statistic;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plots of an experiment by the names of their files: figures along one key, a line for each setting of the others.
 */
final class Plots {
    static final String TAIL = "tail";

    private static final String GAP = "gap";
    private static final String AFTER_CHANGE = "after-change";

    private static final int STEPS = 200;

    /** Figures that differ by more than this factor get a logarithmic axis. */
    private static final int MAX_LINEAR_SPREAD = 10;

    /** What a y axis shows, and the column that holds it in the plot's CSV file. */
    private enum Quantity {
        LATENCY("latency in ms", "ms"),
        GAP("longest gap in ms", "ms"),
        AFTER_CHANGE("time after the change in ms", "ms"),
        THROUGHPUT("throughput in decisions/s", "decisions/s"),
        ROUNDS("rounds to decide", "rounds"),
        MESSAGES("messages per decision", "messages"),
        DECIDED("part of the instances decided", "part"),
        GOOD("part with a good phase", "part"),
        TIMED_OUT("part of the rounds that timed out", "part"),
        HELD("part of the rounds", "part");

        private final String axis;
        private final String column;

        Quantity(String axis, String column) {
            this.axis = axis;
            this.column = column;
        }
    }

    private final Experiment experiment;
    private final GridAxis x;
    /** Lines that go into one plot, by what the plot is for and what the line is for. */
    private final Map<String, Map<String, List<SettingSummary>>> facets = new LinkedHashMap<>();

    private final PlotLayout layout;
    private final boolean numeric;
    private final boolean lacksHistograms;
    private final List<String> xs;
    private final Map<String, Plot> plots = new LinkedHashMap<>();

    Plots(Summary summary) {
        this.experiment = summary.experiment();
        this.x = experiment.x();
        this.lacksHistograms = summary.lacksHistograms();
        this.xs = x.values();
        this.numeric = AxisValues.isNumeric(xs);
        this.layout = new PlotLayout(experiment);
        for (SettingSummary setting : summary.settings()) {
            facets.computeIfAbsent(place(setting, layout.fileKeys()), key -> new LinkedHashMap<>())
                    .computeIfAbsent(place(setting, layout.keysWithinFile()), key -> new ArrayList<>())
                    .add(setting);
        }
    }

    /** The plots, by the names of their files without endings. */
    static Map<String, Plot> of(Summary summary) {
        Plots plots = new Plots(summary);
        plots.all();
        return plots.plots;
    }

    /** The values of the keys in words, as in {@code n=3, loss=0.1}. */
    static String label(SettingSummary setting, List<Key> keys) {
        return keys.stream()
                .map(key -> key == Key.PROTOCOL
                        ? setting.setting().texts().get(key)
                        : key.word() + "=" + setting.setting().texts().get(key))
                .collect(Collectors.joining(", "));
    }

    /** The same for these axes. */
    static String place(SettingSummary setting, List<GridAxis> axes) {
        return axes.stream().map(axis -> axis.labelOf(setting.setting())).collect(Collectors.joining(", "));
    }

    private void all() {
        int number = 0;
        for (Map.Entry<String, Map<String, List<SettingSummary>>> facet : facets.entrySet()) {
            number++;
            String file = facets.size() == 1 ? "" : "-" + number;
            String of = facet.getKey().isEmpty() ? "" : " · " + facet.getKey();
            latencies(file, of, facet.getValue());
            along(
                    "decided" + file,
                    "Part of the instances decided" + of,
                    Quantity.DECIDED,
                    facet.getValue(),
                    SettingSummary::decided,
                    1.0);
            along(
                    "rounds" + file,
                    "Rounds to decide, median over runs" + of,
                    Quantity.ROUNDS,
                    facet.getValue(),
                    setting -> setting.quantile(Metric.ROUNDS, 0.5),
                    null);
            along(
                    "messages" + file,
                    "Messages per decision, median over runs" + of,
                    Quantity.MESSAGES,
                    facet.getValue(),
                    setting -> setting.quantile(Metric.MESSAGES, 0.5),
                    null);
            along(
                    "throughput" + file,
                    "Decisions per second, over all runs" + of,
                    Quantity.THROUGHPUT,
                    facet.getValue(),
                    SettingSummary::throughput,
                    null);
            along(
                    "timeouts" + file,
                    "Part of the rounds closed by their timeout" + of,
                    Quantity.TIMED_OUT,
                    facet.getValue(),
                    Plots::closedByTimeout,
                    null);
            along(
                    "good" + file,
                    "Part of the instances in which a good phase was seen" + of,
                    Quantity.GOOD,
                    facet.getValue(),
                    SettingSummary::good,
                    1.0);
            predicates(file, of, facet.getValue());
        }
    }

    private void latencies(String file, String of, Map<String, List<SettingSummary>> lines) {
        if (lacksHistograms) {
            along(
                    "latency" + file,
                    "Decision latency, median of run medians" + of,
                    Quantity.LATENCY,
                    lines,
                    Plots::medianOfRuns,
                    null);
        } else {
            distribution(file, of, lines);
            LatencyStatistic.REPORTED.forEach(statistic -> latency(statistic, file, of, lines));
            along(
                    "latency-max" + file,
                    "Decision latency, maximum of all instances" + of,
                    Quantity.LATENCY,
                    lines,
                    setting -> setting.latencies()
                            .map(pool -> pool.all().at(1) / 1e6)
                            .map(max -> new Interval(max, max, max)),
                    null);
        }
        if (lines.values().stream().flatMap(List::stream).anyMatch(SettingSummary::hasGaps)) {
            along(
                    GAP + file,
                    "Longest gap between decisions, mean over runs" + of,
                    Quantity.GAP,
                    lines,
                    setting -> pooled(setting, LatencyStatistic.GAP),
                    null);
        }
        if (!experiment.axes().get(Key.CHANGE_AT).equals(List.of("never"))) {
            along(
                    AFTER_CHANGE + file,
                    "Time to decide after the change, median over runs" + of,
                    Quantity.AFTER_CHANGE,
                    lines,
                    setting -> setting.quantile(Metric.AFTER_CHANGE, 0.5).map(Plots::millis),
                    null);
        }
    }

    private void latency(LatencyStatistic statistic, String file, String of, Map<String, List<SettingSummary>> lines) {
        List<PooledLatencies> pools = lines.values().stream()
                .flatMap(List::stream)
                .flatMap(it -> it.latencies().stream())
                .toList();
        String caveat = pools.stream().anyMatch(pool -> pool.hasTooFew(statistic))
                ? " · too few samples for this quantile"
                : pools.stream().anyMatch(pool -> pool.isLowerBound(statistic))
                        ? " · a lower bound where instances are undecided"
                        : "";
        along(
                "latency" + (statistic.equals(LatencyStatistic.P50) ? "" : "-" + statistic.key()) + file,
                "Decision latency, " + statistic.name() + " of all instances" + of + caveat,
                Quantity.LATENCY,
                lines,
                setting -> pooled(setting, statistic),
                null);
    }

    /** A statistic for these lines in one plot, or the median latency where runs lack histograms. */
    Plot marked(
            String title,
            Statistic statistic,
            Map<String, List<SettingSummary>> lines,
            Function<SettingSummary, String> mark) {
        Function<SettingSummary, Optional<Interval>> figure =
                lacksHistograms ? Plots::medianOfRuns : setting -> pooled(setting, statistic);
        Plot plot = lacksHistograms ? plot(title, Quantity.LATENCY) : plot(title, column(statistic), axis(statistic));
        for (List<SettingSummary> line : lines.values()) {
            SettingSummary first = line.get(0);
            plot.line(
                    place(first, layout.mainPanelKeys()),
                    place(first, layout.lineKeys()),
                    layout.line(first),
                    points(line, figure, mark));
        }
        return needsLogarithm(lines, figure) ? plot.logarithmicY() : plot;
    }

    private static Optional<Interval> medianOfRuns(SettingSummary setting) {
        return setting.quantile(Metric.LATENCY, 0.5).map(Plots::millis);
    }

    /** The statistic as a plot shows it; infinite where too few runs finish to know it. */
    static Optional<Interval> pooled(SettingSummary setting, Statistic statistic) {
        return setting.estimate(statistic).map(it -> {
            Interval bounds = it.interval();
            return it.isLowerBound() && !setting.finishes()
                    ? Interval.unbounded(Double.POSITIVE_INFINITY)
                    : new Interval(
                            statistic.shown(bounds.low()),
                            statistic.shown(bounds.estimate()),
                            statistic.shown(bounds.high()));
        });
    }

    private static Interval millis(Interval nanos) {
        return new Interval(nanos.low() / 1e6, nanos.estimate() / 1e6, nanos.high() / 1e6);
    }

    private static Optional<Interval> closedByTimeout(SettingSummary setting) {
        return pooled(setting, Measure.TIMED_OUT).or(() -> closedByTimeoutInWholeRuns(setting));
    }

    /** Stored runs without measures have only these counts. */
    private static Optional<Interval> closedByTimeoutInWholeRuns(SettingSummary setting) {
        double all = setting.sum(Metric.ENOUGH) + setting.sum(Metric.TIMEOUT) + setting.sum(Metric.CATCH_UP);
        double part = setting.sum(Metric.TIMEOUT) / all;
        return all == 0 ? Optional.empty() : Optional.of(new Interval(part, part, part));
    }

    private void along(
            String file,
            String title,
            Quantity quantity,
            Map<String, List<SettingSummary>> lines,
            Function<SettingSummary, Optional<Interval>> figure,
            Double top) {
        Plot plot = plot(title, quantity);
        if (top != null) {
            plot.upTo(top);
        } else if (needsLogarithm(lines, figure)) {
            plot.logarithmicY();
        }
        for (List<SettingSummary> line : lines.values()) {
            plot.line(
                    place(line.get(0), layout.panelKeys()),
                    place(line.get(0), layout.lineKeys()),
                    layout.line(line.get(0)),
                    points(line, figure));
        }
        plots.put(file, plot);
    }

    private Plot plot(String title, Quantity quantity) {
        return plot(title, quantity.column, quantity.axis);
    }

    /** What the CSV file of a plot calls the statistic. */
    static String column(Statistic statistic) {
        return statistic.isTime() ? "ms" : statistic.name();
    }

    /** What an axis calls it. */
    static String axis(Statistic statistic) {
        return statistic.words() + statistic.unit(" in ");
    }

    private Plot plot(String title, String column, String axis) {
        Plot plot = new Plot(title, AxisValues.heading(x), column).namingY(axis);
        if (x.key() == Key.N) {
            plot.namingX("number of processes, n");
        }
        if (!numeric) {
            return plot.over(xs);
        }
        return AxisValues.spansDecade(xs) ? plot.logarithmicX() : plot;
    }

    private static boolean needsLogarithm(
            Map<String, List<SettingSummary>> lines, Function<SettingSummary, Optional<Interval>> figure) {
        return needsLogarithm(
                lines.values().stream().flatMap(List::stream).flatMap(setting -> figure.apply(setting).stream()));
    }

    /** Whether these figures differ too much for a linear axis. A 0 can be drawn if it has an upper bound above it. */
    static boolean needsLogarithm(Stream<Interval> figures) {
        DoubleSummaryStatistics values = figures.mapToDouble(it -> it.estimate() == 0 ? it.high() : it.estimate())
                .filter(Double::isFinite)
                .summaryStatistics();
        return values.getMin() > 0 && values.getMax() / values.getMin() > MAX_LINEAR_SPREAD;
    }

    private List<Point> points(List<SettingSummary> settings, Function<SettingSummary, Optional<Interval>> figure) {
        return points(settings, figure, setting -> "");
    }

    private List<Point> points(
            List<SettingSummary> settings,
            Function<SettingSummary, Optional<Interval>> figure,
            Function<SettingSummary, String> mark) {
        List<Point> points = new ArrayList<>();
        for (SettingSummary setting : settings) {
            figure.apply(setting)
                    .ifPresent(it -> points.add(
                            new Point(at(setting), it.estimate(), it.low(), it.high(), mark.apply(setting))));
        }
        if (numeric) {
            points.sort((a, b) -> Double.compare(a.x(), b.x()));
        }
        return points;
    }

    private double at(SettingSummary setting) {
        String text = x.valueIn(setting.setting());
        return numeric ? AxisValues.number(text).orElseThrow() : xs.indexOf(text);
    }

    /** How often each predicate held, for each line of the facet if there are few. */
    private void predicates(String file, String of, Map<String, List<SettingSummary>> lines) {
        int number = 0;
        for (Map.Entry<String, List<SettingSummary>> line : lines.entrySet()) {
            number++;
            String what = of + (line.getKey().isEmpty() ? "" : " · " + line.getKey());
            Plot plot = plot("Part of the rounds in which a predicate held" + what, Quantity.HELD)
                    .upTo(1);
            LineStyle style = layout.line(line.getValue().get(0));
            int pattern = 0;
            for (Map.Entry<Metric, String> predicate : Metric.PREDICATES.entrySet()) {
                plot.line(
                        "",
                        predicate.getValue(),
                        style.withPattern(pattern++),
                        points(line.getValue(), setting -> setting.proportion(predicate.getKey(), Metric.ROUNDS_SEEN)));
            }
            plots.put("predicates" + file + (lines.size() == 1 ? "" : "-" + number), plot);
        }
    }

    /** The distribution of latencies for the first values of the x axis, of each line. */
    private void distribution(String file, String of, Map<String, List<SettingSummary>> lines) {
        int number = 0;
        for (Map.Entry<String, List<SettingSummary>> line : lines.entrySet()) {
            number++;
            String what = of + (line.getKey().isEmpty() ? "" : " · " + line.getKey());
            Plot tail = new Plot("The tail of decision latencies" + what, "ms", "part that takes longer")
                    .namingX(Quantity.LATENCY.axis)
                    .logarithmicX()
                    .logarithmicY()
                    .upTo(1)
                    .inSteps();
            Plot plot = new Plot("Distribution of decision latencies" + what, "ms", "part of the instances")
                    .namingX(Quantity.LATENCY.axis)
                    .namingY("part decided by then")
                    .inSteps()
                    .logarithmicX()
                    .upTo(1);
            for (SettingSummary setting : line.getValue()) {
                String name = x.name() + "=" + x.valueIn(setting.setting());
                layout.curve(setting)
                        .ifPresent(style -> setting.latencies()
                                .map(PooledLatencies::all)
                                .ifPresent(all -> {
                                    plot.line("", name, style, ecdf(all));
                                    tail.line(
                                            "",
                                            name,
                                            style,
                                            tail(
                                                    all,
                                                    setting.setting()
                                                                    .workload()
                                                                    .design()
                                                                    .duration()
                                                            + (double) setting.setting()
                                                                    .limit()
                                                                    .toNanos()));
                                }));
            }
            plots.put(TAIL + file + (lines.size() == 1 ? "" : "-" + number), tail);
            plots.put("ecdf" + file + (lines.size() == 1 ? "" : "-" + number), plot);
        }
    }

    private static List<Point> ecdf(LatencyHistogram all) {
        List<Point> points = new ArrayList<>(List.of(new Point(all.at(0) / 1e6, 0)));
        long steps = Math.min(STEPS, all.count());
        for (long i = 1; i <= steps; i++) {
            points.add(new Point(all.at((double) i / steps) / 1e6, (double) i / steps));
        }
        return points;
    }

    /** Points at equal distances on the logarithmic axis of shares. Undecided instances keep the line up until the limit. */
    private static List<Point> tail(LatencyHistogram all, double limit) {
        double count = all.count();
        List<Point> points = new ArrayList<>(List.of(new Point(all.at(0) / 1e6, 1)));
        IntStream.rangeClosed(0, STEPS)
                .mapToDouble(i -> all.at(1 - StrictMath.pow(count, -(double) i / STEPS)))
                .map(nanos -> Math.min(nanos, all.longestDecided()))
                .distinct()
                .forEach(nanos -> points.add(new Point(nanos / 1e6, Math.max(1, all.above(nanos)) / count)));
        points.add(new Point(
                Math.max(all.undecided() > 0 ? limit : 0, all.longestDecided()) / 1e6,
                Math.max(1, all.undecided()) / count));
        points.removeIf(point -> point.x() == 0);
        return points;
    }
}
