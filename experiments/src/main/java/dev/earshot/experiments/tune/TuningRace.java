package dev.earshot.experiments.tune;

import dev.earshot.experiments.report.ComparisonWithBest;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.report.Shortfall;
import dev.earshot.experiments.run.PooledRuns;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The runs at some points of a range. Run i has the same random numbers at every point. */
final class TuningRace {
    /** Neighbours whose ratio is above this can have a whole valley between them. */
    private static final double WIDE = 1.4;

    private record Prefix(double point, int runs) {}

    private record Pair(Prefix candidate, Prefix baseline) {}

    final NavigableMap<Double, SettingSummary> points = new TreeMap<>();
    private final Map<Prefix, Optional<StatisticEstimate>> pools = new HashMap<>();
    private final Map<Pair, CostRatio> ratios = new HashMap<>();
    private final Map<Prefix, Double> scores = new HashMap<>();
    private final Statistic goal;
    private final double within;
    private final double risk;

    TuningRace(Statistic goal, double within, double risk) {
        this.goal = goal;
        this.within = within;
        this.risk = risk;
    }

    SettingSummary at(double point) {
        return Objects.requireNonNull(points.get(point));
    }

    int runs(double point) {
        return points.containsKey(point) ? at(point).runs().size() : 0;
    }

    double score(double point) {
        return scores.computeIfAbsent(new Prefix(point, runs(point)), all -> ComparisonWithBest.score(at(point), goal));
    }

    /** The fastest of the deciding points with the most runs. Of equals it is the lowest, where a rare timeout costs least. */
    Optional<Double> leader() {
        return points.keySet().stream()
                .filter(point -> Double.isFinite(score(point)))
                .min(Comparator.<Double>comparingInt(point -> -runs(point)).thenComparingDouble(this::score));
    }

    /** The points whose runs do not show what the study asks, even if they had this many runs. */
    Map<Double, Shortfall> shortfalls(int runs) {
        Map<Double, Shortfall> found = new TreeMap<>();
        points.forEach((point, setting) -> setting.shortfallOf(runs, goal).ifPresent(it -> found.put(point, it)));
        return found;
    }

    /** Whether the point clearly hangs too often. Its runs last until the limit, so it gets no more. */
    boolean isHopeless(double point) {
        return at(point).estimate(goal).isEmpty() || at(point).finished().areClearlyTooFew();
    }

    /** The ratio of two points, over the runs that both have. */
    CostRatio over(double point, double baseline) {
        int common = Math.min(runs(point), runs(baseline));
        return ratios.computeIfAbsent(
                new Pair(new Prefix(point, common), new Prefix(baseline, common)),
                pair -> pool(pair.candidate).over(pool(pair.baseline), risk));
    }

    private StatisticEstimate pool(Prefix prefix) {
        SettingSummary all = at(prefix.point);
        return pools.computeIfAbsent(
                        prefix,
                        it -> PooledRuns.of(all.setting(), all.runs().subList(0, it.runs))
                                .estimate(goal))
                .or(() -> all.estimate(goal))
                .orElseThrow();
    }

    /** The ratio of a point to the leader. Intervals are not trusted with fewer runs than given. */
    CostRatio overLeader(double point, double leader, int fewest) {
        CostRatio ratio = over(point, leader);
        if (runs(point) >= fewest) {
            return ratio;
        }
        double atLeast = at(point).estimate(goal).orElseThrow().atLeast(risk);
        double low =
                atLeast / at(leader).estimate(goal).orElseThrow().interval().high();
        return ratio.from(Double.isFinite(low) ? low : 0);
    }

    /** The points that may be as good as the leader, the fastest first. */
    List<Double> rivals(int fewest) {
        Optional<Double> leader = leader();
        return points.keySet().stream()
                .filter(point -> !isHopeless(point))
                .filter(point -> leader.isEmpty()
                        || overLeader(point, leader.get(), fewest).verdict(within) != Verdict.WORSE)
                .sorted(Comparator.comparingDouble(this::score))
                .toList();
    }

    /**
     * Whether a value between two neighbours could win. Latency is taken to change at most in proportion to the value,
     * except at cliffs, so the faster neighbour must be that close to the leader. The gap must also be wide, or on a slope.
     */
    boolean mayHideWinner(double low, double high, double leader) {
        double faster = score(low) <= score(high) ? low : high;
        double width = low > 0 ? high / low : 1 + high / points.lastKey() * 100;
        if (width < 1 + Math.max(0.005, within / 2)
                || Double.isInfinite(score(faster))
                || over(faster, leader).estimate() > width) {
            return false;
        }
        return (width > WIDE && score(low) != score(high))
                || Stream.of(points.lowerKey(low), low, high, points.higherKey(high))
                        .filter(Objects::nonNull)
                        .anyMatch(near -> isHopeless(near)
                                || (over(near, faster).low() > 1
                                        && over(near, faster).estimate() > 1 + within));
    }
}
