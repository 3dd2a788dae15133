package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.PlotAxes;
import dev.earshot.experiments.plot.LineStyle;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The plot with which a report opens: as a rule, the goal of the study for every setting, with the caveats of the ranking. */
@NullMarked
final class MainPlot {
    static final int MAX_PANELS = 12;
    static final String BARS = " · bars are 95 % confidence intervals";

    private enum Mark {
        LOWER_BOUND(">", "a lower bound"),
        UNFINISHED("?", "too few runs finish"),
        VIOLATES("!", Ranking.VIOLATES);

        private final String sign;
        private final String meaning;

        Mark(String sign, String meaning) {
            this.sign = sign;
            this.meaning = meaning;
        }

        boolean appliesTo(SettingSummary setting, List<Statistic> axes) {
            return switch (this) {
                case LOWER_BOUND ->
                    setting.finishes()
                            && axes.stream()
                                    .flatMap(it -> setting.estimate(it).stream())
                                    .anyMatch(StatisticEstimate::isLowerBound);
                case UNFINISHED -> !setting.finishes() && !axes.stream().allMatch(Statistic::isTime);
                case VIOLATES -> Ranking.violates(setting);
            };
        }
    }

    private MainPlot() {}

    /** The plot, with the words that the study gives it. */
    static Plot of(Summary summary, Map<String, Plot> others) {
        PlotAxes axes = summary.experiment().plot();
        Plot plot = chosen(summary, others).wording(axes.legend());
        if (!axes.xWords().isEmpty()) {
            plot.namingX(axes.xWords());
        }
        return axes.yWords().isEmpty() ? plot : plot.namingY(axes.yWords());
    }

    /** Draws it, or takes one of the report's other plots where a mean would hide what was studied. */
    private static Plot chosen(Summary summary, Map<String, Plot> others) {
        int settings = summary.settings().size();
        PlotAxes axes = summary.experiment().plot();
        Statistic shown = axes.y().orElse(summary.experiment().goal());
        if (axes.x().isPresent()) {
            return TradeOffPlot.of(summary, axes.x().get(), shown);
        }
        if (axes.y().isPresent() || (settings > 1 && !shown.equals(LatencyStatistic.MEAN))) {
            return along(summary, shown);
        }
        return Optional.ofNullable(others.get(TimeSeriesPlots.LATENCY))
                .filter(any -> settings <= LineStyle.COUNT && changesOverTime(summary.experiment()))
                .or(() -> Optional.ofNullable(others.get(Plots.TAIL)).filter(any -> settings == 1))
                .orElseGet(() -> along(summary, shown));
    }

    /** Loads and faults write their times after an at sign. */
    private static boolean changesOverTime(Experiment experiment) {
        return !List.of(Key.CHANGE_AT.byDefault()).equals(experiment.axes().get(Key.CHANGE_AT))
                || experiment.axes().values().stream().flatMap(List::stream).anyMatch(value -> value.contains("@"));
    }

    private static Plot along(Summary summary, Statistic goal) {
        PlotLayout layout = new PlotLayout(summary.experiment());
        Map<String, List<SettingSummary>> panels = grouped(summary.settings(), layout.mainPanelKeys());
        List<SettingSummary> shown =
                panels.values().stream().limit(MAX_PANELS).flatMap(List::stream).toList();
        String title = figure(summary, goal)
                + (summary.experiment().varied().contains(Key.PROTOCOL)
                        ? ""
                        : " of " + Plots.label(shown.get(0), List.of(Key.PROTOCOL)))
                + (summary.lacksHistograms() ? ", over the medians of runs" : "")
                + BARS;
        return new Plots(summary)
                .marked(title, goal, grouped(shown, layout.others()), setting -> marks(setting, List.of(goal)))
                .noting(caveats(shown, List.of(goal), panels.size()));
    }

    /** What a reader must know besides the axes: the marks that occur, and whether panels are missing. */
    static List<String> caveats(List<SettingSummary> shown, List<Statistic> axes, int panels) {
        return Stream.concat(
                        Stream.of(Mark.values())
                                .filter(mark -> shown.stream().anyMatch(setting -> mark.appliesTo(setting, axes)))
                                .map(mark -> mark.sign + " " + mark.meaning),
                        Stream.of("the first " + MAX_PANELS + " of " + panels + " panels")
                                .filter(any -> panels > MAX_PANELS))
                .toList();
    }

    private static String figure(Summary summary, Statistic statistic) {
        if (summary.lacksHistograms()) {
            return "Median decision latency";
        }
        if (!(statistic instanceof LatencyStatistic goal)) {
            return statistic.words();
        }
        return goal.isGap()
                ? "Longest gap between decisions"
                : (goal.isMean() ? "Mean" : goal.name()) + " decision latency";
    }

    static Map<String, List<SettingSummary>> grouped(List<SettingSummary> settings, List<GridAxis> axes) {
        return settings.stream()
                .collect(Collectors.groupingBy(it -> Plots.place(it, axes), LinkedHashMap::new, Collectors.toList()));
    }

    static String marks(SettingSummary setting, List<Statistic> axes) {
        return Stream.of(Mark.values())
                .filter(mark -> mark.appliesTo(setting, axes))
                .map(mark -> mark.sign)
                .collect(Collectors.joining());
    }
}
