package dev.earshot.runtime.experiment.tune;

import dev.earshot.runtime.experiment.report.Fastest;
import dev.earshot.runtime.experiment.report.SettingSummary;
import dev.earshot.runtime.experiment.report.Summary;
import dev.earshot.runtime.statistics.Statistic;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Some points of a range, run with the same random numbers.
 *
 * @param points the runs at each point
 * @param goal what they are ranked by
 */
public record Stage(Summary summary, NavigableMap<Double, SettingSummary> points, Statistic goal) {
    /** The runs at a point of this stage. */
    public SettingSummary at(double point) {
        return Objects.requireNonNull(points.get(point));
    }

    /** The goal at a point; infinite if it decides too little. */
    public double score(double point) {
        return Fastest.score(at(point), goal);
    }

    /** The point with the lowest score. Of equals it is the lowest, since a long timeout has a cost that few runs may miss. */
    public Optional<Double> best() {
        return points.keySet().stream()
                .filter(point -> Double.isFinite(score(point)))
                .min(Comparator.comparingDouble(this::score));
    }

    /** Whether the point decides, and is within this fraction of the best or not significantly slower. */
    boolean isContender(double point, double within) {
        Fastest fastest = Fastest.of(List.copyOf(points.values()), goal);
        return best().filter(best -> score(point) <= score(best) * (1 + within)
                        || fastest.rivals().contains(at(point)))
                .isPresent();
    }

    /** The unbroken run of points around this one that pass the test. */
    NavigableSet<Double> around(double point, Predicate<Double> test) {
        NavigableSet<Double> run = new TreeSet<>(List.of(point));
        points.headMap(point, false).descendingKeySet().stream().takeWhile(test).forEach(run::add);
        points.tailMap(point, false).keySet().stream().takeWhile(test).forEach(run::add);
        return run;
    }
}
