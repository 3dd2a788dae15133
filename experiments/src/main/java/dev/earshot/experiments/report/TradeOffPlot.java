package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.plot.LineStyle;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.plot.Plot.Point;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.Statistic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * One statistic against another, with a point for each setting.
 *
 * <p>A line joins the values of the study's x that are of one family: those that sweep the same argument of the same
 * model, or all plain numbers and times. With {@code timeout: [20ms, 40ms, "phi(threshold {1, 2}, …)"]}, the fixed timeouts
 * are one line, and {@code phi} is another. The other keys are panels then. With a single family they are lines and
 * panels, as in the other plots.
 */
@NullMarked
final class TradeOffPlot {
    private final Experiment experiment;
    private final Statistic x;
    private final Statistic y;

    private TradeOffPlot(Experiment experiment, Statistic x, Statistic y) {
        this.experiment = experiment;
        this.x = x;
        this.y = y;
    }

    static Plot of(Summary summary, Statistic x, Statistic y) {
        return new TradeOffPlot(summary.experiment(), x, y).draw(summary.settings());
    }

    private Plot draw(List<SettingSummary> settings) {
        List<String> families = settings.stream().map(this::family).distinct().toList();
        PlotLayout layout = new PlotLayout(experiment);
        Map<String, Map<Line, List<SettingSummary>>> panels = new LinkedHashMap<>();
        for (SettingSummary setting : settings) {
            Line line = families.size() == 1 ? lineOfKeys(setting, layout) : lineOfFamily(setting, families);
            panels.computeIfAbsent(line.panel(), any -> new LinkedHashMap<>())
                    .computeIfAbsent(line, any -> new ArrayList<>())
                    .add(setting);
        }
        Plot plot = new Plot(
                        y.words() + " against " + x.words() + MainPlot.BARS,
                        x.name() + x.unit(" in "),
                        y.name() + y.unit(" in "))
                .namingX(Plots.axis(x))
                .namingY(Plots.axis(y));
        List<SettingSummary> shown = new ArrayList<>();
        panels.values().stream()
                .limit(MainPlot.MAX_PANELS)
                .forEach(lines -> lines.forEach((line, some) -> {
                    plot.line(line.panel(), line.name(), line.style(), points(some));
                    shown.addAll(some);
                }));
        if (needsLogarithm(shown, x)) {
            plot.logarithmicX();
        }
        if (needsLogarithm(shown, y)) {
            plot.logarithmicY();
        }
        long missing = shown.stream().filter(it -> point(it).isEmpty()).count();
        return plot.noting(MainPlot.caveats(shown, List.of(x, y), panels.size()))
                .noting(
                        missing == 0
                                ? List.of()
                                : List.of(missing + " of " + shown.size() + " settings lack a figure"));
    }

    private record Line(String panel, String name, LineStyle style) {}

    private static Line lineOfKeys(SettingSummary setting, PlotLayout layout) {
        return new Line(
                Plots.place(setting, layout.mainPanelKeys()),
                Plots.place(setting, layout.lineKeys()),
                layout.line(setting));
    }

    /** Families for which a panel has no style left go into a further one. */
    private Line lineOfFamily(SettingSummary setting, List<String> families) {
        int number = families.indexOf(family(setting));
        String keys = Plots.place(setting, experiment.besideX());
        String part = families.size() <= LineStyle.COUNT ? "" : " (part " + (number / LineStyle.COUNT + 1) + ")";
        return new Line((keys + part).strip(), families.get(number), LineStyle.numbered(number % LineStyle.COUNT));
    }

    /** As in {@code phi(threshold *, window 1000)}; of several swept arguments, the last is left open. */
    private String family(SettingSummary setting) {
        GridAxis axis = experiment.x();
        String value = axis.valueIn(setting.setting());
        if (axis.argument().isPresent() || AxisValues.number(value).isPresent()) {
            return "fixed " + axis.name();
        }
        return experiment.arguments().stream()
                .filter(argument -> argument.key() == axis.key())
                .map(argument -> argument.rest().valueIn(setting.setting()))
                .filter(rest -> !rest.isEmpty())
                .reduce((earlier, later) -> later)
                .orElse(value);
    }

    private static boolean needsLogarithm(List<SettingSummary> settings, Statistic statistic) {
        return Plots.needsLogarithm(settings.stream().flatMap(it -> Plots.pooled(it, statistic).stream()));
    }

    private List<Point> points(List<SettingSummary> line) {
        return line.stream()
                .flatMap(setting -> point(setting).stream())
                .sorted(Comparator.comparingDouble(Point::x))
                .toList();
    }

    private Optional<Point> point(SettingSummary setting) {
        Optional<Interval> across = Plots.pooled(setting, x).filter(it -> Double.isFinite(it.estimate()));
        return across.flatMap(at -> Plots.pooled(setting, y)
                .map(up -> new Point(
                                at.estimate(),
                                up.estimate(),
                                up.low(),
                                up.high(),
                                MainPlot.marks(setting, List.of(x, y)))
                        .between(at.low(), at.high())));
    }
}
