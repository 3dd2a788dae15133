package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.plot.LineStyle;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.plot.Plot.Point;
import dev.earshot.experiments.statistics.Statistic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The goal of a study along each numeric argument that the values of its x sweep. Values that lack the argument are baselines,
 * and are drawn as level lines. A colour here stands for a value of x with the argument left open.
 */
@NullMarked
final class ArgumentPlots {
    /** What the names of their files begin with. */
    private static final String PREFIX = "along-";

    private static final int MAX_PANELS = 12;

    private ArgumentPlots() {}

    /** The plots, by the names of their files without endings; none if x is itself an argument. */
    static Map<String, Plot> of(Summary summary) {
        GridAxis x = summary.experiment().x();
        Map<String, Plot> plots = new LinkedHashMap<>();
        for (GridAxis argument : summary.experiment().arguments()) {
            if (argument.key() == x.key() && x.argument().isEmpty() && AxisValues.isNumeric(argument.values())) {
                plot(summary, argument).ifPresent(plot -> plots.put(PREFIX + argument.name(), plot));
            }
        }
        return plots;
    }

    /** Empty if it would have too many lines or panels. */
    private static Optional<Plot> plot(Summary summary, GridAxis argument) {
        Experiment experiment = summary.experiment();
        GridAxis rest = argument.rest();
        Map<String, Map<String, List<SettingSummary>>> panels = summary.settings().stream()
                .collect(Collectors.groupingBy(
                        it -> Plots.place(it, experiment.besideX()),
                        LinkedHashMap::new,
                        Collectors.groupingBy(
                                it -> (isBaseline(it, argument) ? experiment.x() : rest).valueIn(it.setting()),
                                LinkedHashMap::new,
                                Collectors.toList())));
        if (panels.size() > MAX_PANELS || panels.values().stream().anyMatch(lines -> lines.size() > LineStyle.COUNT)) {
            return Optional.empty();
        }
        Statistic goal = experiment.goal();
        Plot plot = new Plot(
                        "The " + goal.words() + " along " + argument.name() + " · bars are 95 % confidence intervals"
                                + (summary.settings().stream().anyMatch(Ranking::violates)
                                        ? "; ! " + Ranking.VIOLATES
                                        : ""),
                        AxisValues.heading(argument),
                        Plots.column(goal))
                .namingY(Plots.axis(goal));
        panels.forEach((panel, lines) -> {
            List<String> names = List.copyOf(lines.keySet());
            lines.forEach((name, settings) ->
                    plot.line(panel, name, LineStyle.numbered(names.indexOf(name)), points(settings, argument, goal)));
        });
        return Optional.of(AxisValues.spansDecade(argument.values()) ? plot.logarithmicX() : plot);
    }

    private static boolean isBaseline(SettingSummary setting, GridAxis argument) {
        return argument.valueIn(setting.setting()).isEmpty();
    }

    private static List<Point> points(List<SettingSummary> line, GridAxis argument, Statistic goal) {
        List<Point> points = new ArrayList<>();
        for (SettingSummary setting : line) {
            List<String> places =
                    isBaseline(setting, argument) ? argument.values() : List.of(argument.valueIn(setting.setting()));
            String mark = Ranking.violates(setting) ? "!" : "";
            Plots.pooled(setting, goal)
                    .ifPresent(figure -> places.forEach(place -> points.add(new Point(
                            AxisValues.number(place).orElseThrow(),
                            figure.estimate(),
                            figure.low(),
                            figure.high(),
                            mark))));
        }
        points.sort(Comparator.comparingDouble(Point::x));
        return points;
    }
}
