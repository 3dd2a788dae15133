package dev.earshot.experiments.tune;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.report.ColdStart;
import dev.earshot.experiments.report.ComparisonWithBest;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.experiments.statistics.LatencyStatistic;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;

/** Judges the values of a search whose runs the limit has cut off, against its leader. */
public final class CutOffValues {
    private final NavigableMap<Double, SettingSummary> points;
    private final double leader;
    private final LatencyStatistic goal;
    private final double toBeat;
    private final double slowestAsGood;

    /** A value beats the leader if it is faster by more than the fraction {@code within}. */
    public CutOffValues(
            NavigableMap<Double, SettingSummary> points, double leader, LatencyStatistic goal, double within) {
        this.points = points;
        this.leader = leader;
        this.goal = goal;
        double score = ComparisonWithBest.score(at(leader), goal);
        this.toBeat = score / (1 + within);
        this.slowestAsGood = score * (1 + within);
    }

    /** The leader if it was cut off, and the values that would beat it if their missing instances took no time. */
    public List<Double> notRuledOut() {
        return points.keySet().stream()
                .filter(point -> at(point).isCutOff())
                .filter(point -> point == leader || bestCase(at(point)) < toBeat)
                .toList();
    }

    /**
     * Those of them that keep the leader from being confirmed. A value is taken to go on as it began, unless its timeout
     * learns, which makes its first instances the slowest.
     */
    public List<Double> unsettled() {
        return notRuledOut().stream()
                .filter(point -> point == leader || learns(at(point)) || beganFaster(at(point)))
                .toList();
    }

    /**
     * The verdict on a value, given that on what was measured of it. One that was cut off has shown only how its runs
     * begin, so it is never as good. It is worse only if it would be so even if its missing instances took no time.
     */
    public Verdict verdict(double point, Verdict measured) {
        if (!at(point).isCutOff()) {
            return measured;
        }
        return measured == Verdict.WORSE && bestCase(at(point)) > slowestAsGood ? Verdict.WORSE : Verdict.CANNOT_TELL;
    }

    private SettingSummary at(double point) {
        return Objects.requireNonNull(points.get(point));
    }

    private static boolean learns(SettingSummary setting) {
        return ColdStart.learns(setting.setting().texts().getOrDefault(Key.TIMEOUT, ""));
    }

    /**
     * Such a value does not lead if too few of its runs finished for it to be ranked. A sample of lower bounds alone, such
     * as the gaps of runs that never left their warm-up, does not show how a value began.
     */
    private boolean beganFaster(SettingSummary setting) {
        return setting.sample(goal)
                .filter(pool -> pool.all().decided() > 0 && pool.estimate(goal) < toBeat)
                .isPresent();
    }

    private double bestCase(SettingSummary setting) {
        // further instances cannot shorten the longest gap
        double missing = goal.isGap() ? 0 : setting.sum(Metric.CUT_OFF);
        return setting.sample(goal).map(pool -> withZeros(pool.all(), missing)).orElse(0.0);
    }

    /** The goal's statistic of the measured latencies and so many zeros. */
    private double withZeros(LatencyHistogram measured, double zeros) {
        double count = (double) measured.count();
        if (goal.isMean()) {
            return measured.sum() / (count + zeros);
        }
        double rank = goal.part() * (count + zeros) - zeros;
        return rank > 0 ? measured.at(rank / count) : 0;
    }
}
