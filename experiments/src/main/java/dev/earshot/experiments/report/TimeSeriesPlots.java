package dev.earshot.experiments.report;

import dev.earshot.experiments.plot.LineStyle;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.plot.Plot.Point;
import dev.earshot.experiments.run.TimeSeries;
import dev.earshot.experiments.run.TimeSeries.Sum;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Latency, throughput and the timeout over the time of a run, with a line for each setting that has a duration. */
@NullMarked
final class TimeSeriesPlots {
    static final String LATENCY = "latency-over-time";
    private static final String THROUGHPUT = "throughput-over-time";
    private static final String TIMEOUT = "timeout-over-time";

    private TimeSeriesPlots() {}

    /** The plots, by the names of their files without endings. */
    static Map<String, Plot> of(Summary summary) {
        Plot latency = plot("Mean latency, by the time of the proposal", "ms")
                .namingY("latency in ms")
                .logarithmicY();
        Plot throughput = plot("Throughput over time", "decisions/s").namingY("throughput in decisions/s");
        Plot timeout = plot("Mean timeout that rounds were given", "ms")
                .namingY("timeout in ms")
                .logarithmicY();
        PlotLayout layout = new PlotLayout(summary.experiment());
        for (SettingSummary setting : summary.settings()) {
            List<TimeSeries> runs = setting.runs().stream()
                    .flatMap(run -> run.measured().series().stream())
                    .toList();
            if (!runs.isEmpty()) {
                String name = Plots.label(setting, summary.experiment().varied());
                String panel = layout.fitsAllCurves() ? Plots.place(setting, layout.others()) : name;
                LineStyle style = layout.curve(setting).orElse(layout.line(setting));
                double step = setting.setting().workload().design().duration() / 1e9 / TimeSeries.INTERVALS;
                latency.fullyNamedLine(
                        panel,
                        name,
                        style,
                        points(step, i -> sum(runs, i, Sum.LATENCY) / sum(runs, i, Sum.PROPOSED) / 1e6));
                throughput.fullyNamedLine(
                        panel, name, style, points(step, i -> sum(runs, i, Sum.DECIDED) / runs.size() / step));
                timeout.fullyNamedLine(
                        panel,
                        name,
                        style,
                        points(step, i -> sum(runs, i, Sum.TIMEOUT) / sum(runs, i, Sum.ARMED) / 1e6));
            }
        }
        Map<String, Plot> plots = new LinkedHashMap<>();
        plots.put(LATENCY, latency);
        plots.put(THROUGHPUT, throughput);
        plots.put(TIMEOUT, timeout);
        plots.values().removeIf(Plot::isEmpty);
        return plots;
    }

    private static Plot plot(String title, String unit) {
        return new Plot(title, "time in s", unit).inSteps();
    }

    private static double sum(List<TimeSeries> runs, int interval, Sum sum) {
        return runs.stream().mapToDouble(run -> run.get(interval, sum)).sum();
    }

    private static List<Point> points(double step, IntToDoubleFunction value) {
        return IntStream.range(0, TimeSeries.INTERVALS)
                .mapToObj(i -> new Point(i * step, value.applyAsDouble(i)))
                .toList();
    }
}
