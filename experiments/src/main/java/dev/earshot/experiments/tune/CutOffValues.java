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

    /** Whether only a longer limit can show that the value is as good: it was cut off, or the best value is not known. */
    public boolean dependsOnLimit(double point) {
        return at(point).isCutOff() || !unsettled().isEmpty();
    }

    /**
     * The verdict on a value, given that on what was measured of it. Where that depends on the limit, the value is never
     * as good. It is worse only than a leader that was not cut off, and even if its own missing instances took no time.
     */
    public Verdict verdict(double point, Verdict measured) {
        if (!dependsOnLimit(point)) {
            return measured;
        }
        boolean worse = measured == Verdict.WORSE && !at(leader).isCutOff() && bestCase(at(point)) > slowestAsGood;
        return worse ? Verdict.WORSE : Verdict.CANNOT_TELL;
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
