package dev.earshot.experiments.tune;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.report.ComparisonWithBest;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.report.Shortfall;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.run.ExperimentRunner;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.ShardedExperiment;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.Statistic;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Searches a range for the lowest latency or measure, as a race. A scan gives each point a few runs. Points that are worse than the
 * leader drop out, gaps that could hide a winner get a new point, and the runs of the others are doubled. The leader is
 * confirmed once it is as good as every rival. The risk is divided among the points and the looks, since the search stops
 * at a look that favours the leader.
 */
public final class Tuner {
    /** The smallest budget that gives each point a few runs. */
    public static final int FEWEST_RUNS = 200;

    private static final int SCANNED = 17;
    /** The runs of each point before the first look, if the budget allows. */
    private static final int FIRST_LOOK = 16;
    /** The runs that show whether a new point decides at all. */
    private static final int PILOT = 2;

    /** Makes an experiment. */
    @FunctionalInterface
    public interface Study {
        /** One setting for each value, in this order, with shared random numbers. */
        Experiment of(List<String> values, int repetitions, long seed);

        /** What makes its simulated runs. */
        default ExperimentRunner.Simulator simulator() {
            return ExperimentRunner::simulated;
        }
    }

    /**
     * What a search found.
     *
     * @param summary all runs
     * @param points the runs at each point
     * @param winner the leader; empty if a claim was false, a point has a shortfall, or no point finished enough runs
     * @param ratios of each point that decides to the best
     * @param confirmed whether the winner is as good as every point, and no gap is left that could hide a better one
     * @param shortfalls of the points whose runs do not show what the study asks
     */
    public record Result(
            Summary summary,
            NavigableMap<Double, SettingSummary> points,
            Optional<Double> winner,
            Map<Double, CostRatio> ratios,
            boolean confirmed,
            Map<Double, Shortfall> shortfalls) {
        /** The number of runs. */
        public int runs() {
            return summary.runs();
        }
    }

    private final Study study;
    private final TuningRange range;
    private final Statistic goal;
    private final double within;
    private final int threads;
    private final Runnable afterRun;

    /**
     * One search.
     *
     * @param within the fraction by which a point may be slower and still be as good
     */
    public Tuner(Study study, TuningRange range, Statistic goal, double within, int threads, Runnable afterRun) {
        this.study = study;
        this.range = range;
        this.goal = goal;
        this.within = within;
        this.threads = threads;
        this.afterRun = afterRun;
    }

    /** Searches with at most this many runs, {@code budget >= FEWEST_RUNS}. The result does not depend on threads. */
    public Result search(int budget, long seed) throws InterruptedException {
        int first = Math.max(PILOT, Math.min(FIRST_LOOK, budget / (5 * SCANNED)));
        int looks = Integer.SIZE - Integer.numberOfLeadingZeros(budget / first / 2);
        TuningRace race = new TuningRace(goal, within, 2 * CostRatio.RISK / (SCANNED * looks));
        Collection<Double> next = range.points(range.low(), range.high(), SCANNED);
        int level = first;
        Map<Double, Integer> wanted = new LinkedHashMap<>();
        next.forEach(point -> wanted.put(point, PILOT));
        while (true) {
            Summary summary = run(race, wanted, seed);
            Map<Double, Shortfall> shortfalls = race.shortfalls(budget);
            if (summary.broken().isPresent() || !shortfalls.isEmpty()) {
                return new Result(summary, race.points, Optional.empty(), Map.of(), false, shortfalls);
            }
            List<Double> rivals = race.rivals(first);
            List<Double> gaps = gaps(race);
            int left = budget - summary.runs();
            int reached = level;
            next = rivals.stream().filter(point -> race.runs(point) < reached).toList();
            // the leader goes first, since its interval may spare the slowest values their costly runs
            next = race.leader()
                    .filter(it -> race.runs(it) < first)
                    .map(List::of)
                    .orElse(List.copyOf(next));
            next = next.isEmpty() ? gaps : next;
            if (next.isEmpty() && !rivals.isEmpty() && !isSettled(race, rivals, summary.runs() < budget / 10)) {
                next = rivals;
                level += Math.min(level, left / rivals.size());
            }
            for (double point : next) {
                int has = race.runs(point);
                int more = (has == 0 ? PILOT : has < first ? Math.min(first, 2 * has) : Math.min(level, 4 * has)) - has;
                if (more <= left) {
                    wanted.put(point, has + more);
                    left -= more;
                }
            }
            if (left == budget - summary.runs()) {
                return result(summary, race, rivals, first, gaps.isEmpty());
            }
        }
    }

    /** A new point in each gap that could hide a winner. */
    private List<Double> gaps(TuningRace race) {
        List<Double> points = List.copyOf(race.points.keySet());
        return race.leader().stream()
                .flatMap(leader -> IntStream.range(1, points.size())
                        .boxed()
                        .filter(i -> race.mayHideWinner(points.get(i - 1), points.get(i), leader))
                        .flatMap(i -> range.points(points.get(i - 1), points.get(i), 3).stream()))
                .filter(point -> race.runs(point) == 0)
                .toList();
    }

    /**
     * Whether the leader is as good as the best, and so are its rivals if there are runs to spare for them. Runs are spare
     * until a tenth of the budget is spent.
     */
    private boolean isSettled(TuningRace race, List<Double> rivals, boolean thorough) {
        return race.leader()
                .filter(leader -> (thorough ? rivals : List.of(leader))
                        .stream().allMatch(point -> isAsGood(race, point, leader, rivals)))
                .isPresent();
    }

    private boolean isAsGood(TuningRace race, double point, double leader, List<Double> rivals) {
        return !race.at(point).estimate(goal).orElseThrow().hasTooFew()
                && ComparisonWithBest.ratio(point, leader, rivals, race::over).verdict(within) == Verdict.AS_GOOD;
    }

    private Result result(Summary summary, TuningRace race, List<Double> rivals, int first, boolean complete) {
        Map<Double, Shortfall> shortfalls =
                race.leader().map(race::runs).map(race::shortfalls).orElse(Map.of());
        if (!shortfalls.isEmpty()) {
            return new Result(summary, race.points, Optional.empty(), Map.of(), false, shortfalls);
        }
        Map<Double, CostRatio> ratios = new TreeMap<>();
        race.leader()
                .ifPresent(leader -> race.points.keySet().stream()
                        .filter(point -> Double.isFinite(race.score(point)))
                        .forEach(point -> ratios.put(
                                point,
                                rivals.contains(point)
                                        ? ComparisonWithBest.ratio(point, leader, rivals, race::over)
                                        : race.overLeader(point, leader, first))));
        boolean confirmed = complete && isSettled(race, rivals, false);
        return new Result(summary, race.points, race.leader(), ratios, confirmed, Map.of());
    }

    /** Brings each point to its number of runs. Points keep the order in which they came, and so their settings' indices. */
    private Summary run(TuningRace race, Map<Double, Integer> wanted, long seed) throws InterruptedException {
        List<Double> points = List.copyOf(wanted.keySet());
        List<Integer> counts = List.copyOf(wanted.values());
        Experiment experiment = study.of(points.stream().map(range::text).toList(), Collections.max(counts), seed);
        ToIntFunction<Setting> growing =
                it -> race.runs(points.get(it.index())) < counts.get(it.index()) ? counts.get(it.index()) : 0;
        List<Run> earlier = race.points.values().stream()
                .filter(it -> growing.applyAsInt(it.setting()) > 0)
                .flatMap(it -> it.runs().stream())
                .toList();
        ShardedExperiment.some(
                        experiment, study.simulator(), growing, earlier, threads, (done, all, before) -> afterRun.run())
                .stream()
                .collect(Collectors.groupingBy(Run::setting))
                .forEach((index, runs) -> race.points.put(
                        points.get(index),
                        SettingSummary.of(experiment.settings().get(index), runs)));
        return new Summary(experiment, points.stream().map(race::at).toList());
    }
}
