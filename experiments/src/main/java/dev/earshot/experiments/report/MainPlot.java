package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.plot.LineStyle;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.statistics.LatencyStatistic;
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
    private static final int MAX_PANELS = 12;

    private enum Mark {
        LOWER_BOUND(">", "a lower bound"),
        VIOLATES("!", Ranking.VIOLATES);

        private final String sign;
        private final String meaning;

        Mark(String sign, String meaning) {
            this.sign = sign;
            this.meaning = meaning;
        }

        boolean appliesTo(SettingSummary setting, LatencyStatistic goal) {
            return switch (this) {
                case LOWER_BOUND ->
                    setting.finishes()
                            && setting.sample(goal)
                                    .filter(pool -> pool.isLowerBound(goal))
                                    .isPresent();
                case VIOLATES -> Ranking.violates(setting);
            };
        }
    }

    private MainPlot() {}

    /** Draws it, or takes one of the report's other plots where a mean would hide what was studied. */
    static Plot of(Summary summary, Map<String, Plot> others) {
        int settings = summary.settings().size();
        if (settings > 1 && !summary.experiment().goal().equals(LatencyStatistic.MEAN)) {
            return latency(summary);
        }
        return Optional.ofNullable(others.get(TimeSeriesPlots.LATENCY))
                .filter(any -> settings <= LineStyle.COUNT && changesOverTime(summary.experiment()))
                .or(() -> Optional.ofNullable(others.get(Plots.TAIL)).filter(any -> settings == 1))
                .orElseGet(() -> latency(summary));
    }

    /** Loads and faults write their times after an at sign. */
    private static boolean changesOverTime(Experiment experiment) {
        return !List.of(Key.CHANGE_AT.byDefault()).equals(experiment.axes().get(Key.CHANGE_AT))
                || experiment.axes().values().stream().flatMap(List::stream).anyMatch(value -> value.contains("@"));
    }

    private static Plot latency(Summary summary) {
        LatencyStatistic goal = summary.experiment().goal();
        PlotLayout layout = new PlotLayout(summary.experiment());
        Map<String, List<SettingSummary>> panels = grouped(summary.settings(), layout.mainPanelKeys());
        List<SettingSummary> shown =
                panels.values().stream().limit(MAX_PANELS).flatMap(List::stream).toList();
        String legend = Stream.of(Mark.values())
                .filter(mark -> shown.stream().anyMatch(setting -> mark.appliesTo(setting, goal)))
                .map(mark -> "; " + mark.sign + " " + mark.meaning)
                .collect(Collectors.joining());
        String title = figure(summary)
                + (summary.experiment().varied().contains(Key.PROTOCOL)
                        ? ""
                        : " of " + Plots.label(shown.get(0), List.of(Key.PROTOCOL)))
                + (summary.lacksHistograms() ? ", over the medians of runs" : "")
                + " · bars are 95 % confidence intervals" + legend
                + (panels.size() > MAX_PANELS ? " · the first " + MAX_PANELS + " of " + panels.size() + " panels" : "");
        return new Plots(summary)
                .markedLatency(title, grouped(shown, layout.others()), setting -> marks(setting, goal));
    }

    private static String figure(Summary summary) {
        LatencyStatistic goal = summary.experiment().goal();
        if (summary.lacksHistograms()) {
            return "Median decision latency";
        }
        return goal.isGap()
                ? "Longest gap between decisions"
                : (goal.isMean() ? "Mean" : goal.name()) + " decision latency";
    }

    private static Map<String, List<SettingSummary>> grouped(List<SettingSummary> settings, List<GridAxis> axes) {
        return settings.stream()
                .collect(Collectors.groupingBy(it -> Plots.place(it, axes), LinkedHashMap::new, Collectors.toList()));
    }

    private static String marks(SettingSummary setting, LatencyStatistic goal) {
        return Stream.of(Mark.values())
                .filter(mark -> mark.appliesTo(setting, goal))
                .map(mark -> mark.sign)
                .collect(Collectors.joining());
    }
}
