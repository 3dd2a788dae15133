package dev.earshot.runtime.experiment.tune;

import dev.earshot.runtime.experiment.Experiment;
import dev.earshot.runtime.experiment.report.Fastest;
import dev.earshot.runtime.experiment.report.SettingSummary;
import dev.earshot.runtime.experiment.report.Summary;
import dev.earshot.runtime.experiment.run.ExperimentRunner;
import dev.earshot.runtime.experiment.run.Metric;
import dev.earshot.runtime.experiment.run.Run;
import dev.earshot.runtime.experiment.run.ShardedExperiment;
import dev.earshot.runtime.statistics.Statistic;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Searches a range for the lowest latency. A coarse scan is narrowed twice to the points that may be the best, each time
 * with a fifth of the runs. The rest confirm the winner on fresh seeds, because the runs that chose it flatter it.
 */
public final class Tuner {
    /** The smallest budget that gives each point a few runs. */
    public static final int FEWEST_RUNS = 200;

    private static final int SEARCHES = 3;
    private static final int SHARES = 5;
    private static final int SCANNED = 17;
    private static final int NARROWED = 8;
    /** After this many runs, a point that can no longer decide enough is dropped: such runs last until the limit. */
    private static final int PILOT = 2;

    /** Makes the experiment of a stage. */
    @FunctionalInterface
    public interface Study {
        /** One setting for each value, in this order, with shared random numbers. */
        Experiment of(List<String> values, int repetitions, long seed);
    }

    /**
     * What a search found.
     *
     * @param last the confirmation; without a winner, the stage in which a claim was false or no point decided enough
     * @param winner chosen before the confirmation
     * @param confirmed whether it decided enough there, and no point beat it significantly and by more than the tolerance
     * @param asGood the unbroken run of points around it that were within the tolerance there
     */
    public record Result(Stage last, Optional<Double> winner, boolean confirmed, List<Double> asGood, int runs) {}

    private final Study study;
    private final Range range;
    private final Statistic goal;
    private final double within;
    private final int threads;
    private final Runnable afterRun;
    private final NavigableSet<Double> tried = new TreeSet<>();
    private int spent;

    /**
     * One search.
     *
     * @param within the fraction by which a point may be slower and still be as good
     */
    public Tuner(Study study, Range range, Statistic goal, double within, int threads, Runnable afterRun) {
        this.study = study;
        this.range = range;
        this.goal = goal;
        this.within = within;
        this.threads = threads;
        this.afterRun = afterRun;
    }

    /** Searches with at most this many runs, {@code budget >= FEWEST_RUNS}. The result does not depend on threads. */
    public Result search(int budget, long seed) throws InterruptedException {
        SplittableRandom seeds = new SplittableRandom(seed);
        NavigableSet<Double> points = range.points(range.low(), range.high(), SCANNED);
        double winner = range.low();
        for (int i = 0; i < SEARCHES; i++) {
            Stage stage = run(points, budget / SHARES, seeds.nextLong());
            if (stage.best().isEmpty() || stage.summary().broken().isPresent()) {
                return new Result(stage, Optional.empty(), false, List.of(), spent);
            }
            winner = stage.best().orElseThrow();
            points = narrowed(stage, winner);
        }
        Stage last = run(points, budget - spent, seeds.nextLong());
        if (last.summary().broken().isPresent()) {
            return new Result(last, Optional.empty(), false, List.of(), spent);
        }
        boolean confirmed = last.isContender(winner, within);
        double bound = last.score(winner) * (1 + within);
        return new Result(
                last,
                Optional.of(winner),
                confirmed,
                confirmed ? List.copyOf(last.around(winner, point -> last.score(point) <= bound)) : List.of(),
                spent);
    }

    /** Points across all contenders and one step beyond, and close to the best. */
    private NavigableSet<Double> narrowed(Stage stage, double best) {
        NavigableSet<Double> contenders = stage.around(best, point -> stage.isContender(point, within));
        NavigableSet<Double> points =
                range.points(below(stage, contenders.first()), above(stage, contenders.last()), NARROWED);
        points.addAll(range.points(below(stage, best), best, 3).tailSet(below(stage, best), false));
        points.addAll(range.points(best, above(stage, best), 3).headSet(above(stage, best), false));
        points.add(best);
        return points;
    }

    private double below(Stage stage, double point) {
        return Objects.requireNonNullElse(
                stage.points().lowerKey(point), Objects.requireNonNullElse(tried.lower(point), point));
    }

    private double above(Stage stage, double point) {
        return Objects.requireNonNullElse(
                stage.points().higherKey(point), Objects.requireNonNullElse(tried.higher(point), point));
    }

    private Stage run(NavigableSet<Double> points, int runs, long seed) throws InterruptedException {
        tried.addAll(points);
        int repetitions = runs / points.size();
        Experiment experiment = study.of(points.stream().map(range::text).toList(), repetitions, seed);
        ExperimentRunner.Progress progress = (done, all, earlier) -> afterRun.run();
        List<Run> pilot = ShardedExperiment.some(experiment, setting -> PILOT, List.of(), threads, progress);
        Summary first = Summary.of(experiment, pilot);
        Summary summary = Summary.of(
                experiment,
                ShardedExperiment.some(
                        experiment,
                        setting -> isHopeless(first.settings().get(setting.index()), repetitions) ? PILOT : repetitions,
                        pilot,
                        threads,
                        progress));
        spent += summary.runs();
        NavigableMap<Double, SettingSummary> byPoint = new TreeMap<>();
        points.forEach(point -> byPoint.put(point, summary.settings().get(byPoint.size())));
        return new Stage(summary, byPoint, goal);
    }

    private static boolean isHopeless(SettingSummary pilot, int repetitions) {
        double planned = (double) repetitions * pilot.setting().parameters().instances();
        return 100 * (pilot.instances() - pilot.sum(Metric.DECIDED)) > (100 - Fastest.DECIDED_PERCENT) * planned;
    }
}
