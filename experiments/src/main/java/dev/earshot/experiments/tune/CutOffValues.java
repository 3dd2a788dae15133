package dev.earshot.experiments.tune;

import dev.earshot.experiments.report.ComparisonWithBest;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.experiments.statistics.LatencyStatistic;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;

/**
 * Judges the values of a search whose runs the limit has cut off. Nothing is known of the instances that such a run had no
 * time for, so a value is ruled out only if it could not win even if they all took no time.
 */
public final class CutOffValues {
    private CutOffValues() {}

    /**
     * The ranked values that were cut off, and that a longer limit could place elsewhere: the leader, and those that
     * could be faster than it by more than the fraction {@code within}.
     */
    public static List<Double> unsettled(
            NavigableMap<Double, SettingSummary> points, double leader, LatencyStatistic goal, double within) {
        double toBeat = ComparisonWithBest.score(Objects.requireNonNull(points.get(leader)), goal) / (1 + within);
        return points.entrySet().stream()
                .filter(it ->
                        it.getValue().isCutOff() && Double.isFinite(ComparisonWithBest.score(it.getValue(), goal)))
                .filter(it -> it.getKey().equals(leader) || bestCase(it.getValue(), goal) < toBeat)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static double bestCase(SettingSummary setting, LatencyStatistic goal) {
        // further instances cannot shorten the longest gap
        double missing = goal.isGap() ? 0 : setting.sum(Metric.CUT_OFF);
        return withZeros(setting.sample(goal).orElseThrow().all(), missing, goal);
    }

    /** The statistic of the measured latencies and so many zeros. */
    private static double withZeros(LatencyHistogram measured, double zeros, LatencyStatistic goal) {
        double count = (double) measured.count();
        if (goal.isMean()) {
            return measured.sum() / (count + zeros);
        }
        double rank = goal.part() * (count + zeros) - zeros;
        return rank > 0 ? measured.at(rank / count) : 0;
    }
}
