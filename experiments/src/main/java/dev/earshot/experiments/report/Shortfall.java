package dev.earshot.experiments.report;

import dev.earshot.experiments.NamedTimes;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.SettingMeasures;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.MeasureEstimate;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.NullMarked;

/**
 * Why the runs of a setting do not show what its study asks. The setting may then be the fastest or the slowest, so it is
 * compared with no other, and none of its rivals is ranked.
 *
 * @param what fits after the names of settings, as in {@code ended within the warm-up}
 * @param remedy what to do
 */
@NullMarked
public record Shortfall(String what, String remedy) {
    static final Shortfall WITHIN_WARM_UP =
            new Shortfall("ended within the warm-up", "shorten that, or give a longer duration");

    static final Shortfall CUT_OFF = new Shortfall(
            "had runs cut off by the limit",
            "up to 0.9.0 the limit ended the whole run, so measure them anew with --replace");

    /** Collects the runs of one setting. */
    static final class Finder {
        private final NamedTimes times;
        private final DoubleStream.Builder lengths = DoubleStream.builder();
        private boolean isCutOff;

        Finder(NamedTimes times) {
            this.times = times;
        }

        void add(Measurements run) {
            double length = run.get(Metric.LENGTH);
            if (Double.isNaN(length)) {
                isCutOff |= run.get(Metric.CUT_OFF) > 0 || (!run.isFinished() && !hadTheWholeLimit(run));
                length = Math.rint(1e9 * run.get(Metric.DECIDED) / run.get(Metric.THROUGHPUT));
            }
            // a stored run that decided nothing does not say how long it was
            lengths.add(Double.isNaN(length) ? Double.POSITIVE_INFINITY : length);
        }

        /** Up to 0.9.0 the limit counted from the end of the duration, or else from the start of the run. */
        private boolean hadTheWholeLimit(Measurements run) {
            return times.last() == times.duration() && (times.duration() > 0 || run.get(Metric.DECIDED) == 0);
        }

        /**
         * The shortfall of the runs, if they have one. No run may be added after this.
         *
         * @param weight for how many runs each of them stands
         */
        Optional<Shortfall> found(double weight) {
            return isCutOff
                    ? Optional.of(CUT_OFF)
                    : times.unreached(lengths.build().toArray(), weight).map(Shortfall::unreached);
        }
    }

    /** Why runs with these measures cannot be ranked by this one; empty if they can. */
    public static Optional<Shortfall> ofGoal(Measure goal, SettingMeasures measures) {
        Optional<MeasureEstimate> estimate = measures.estimate(goal);
        if (estimate.isEmpty()) {
            return Optional.of(unrecorded(goal, measures.recorded()));
        }
        return estimate.filter(MeasureEstimate::isSigned)
                .map(any -> new Shortfall(
                        "had a negative " + goal.name(),
                        "settings are compared by their ratio, so record a goal that is never below 0"));
    }

    /** That of runs which have recorded only these other measures. */
    static Shortfall unrecorded(Measure measure, Collection<Measure> recorded) {
        String what = "recorded no " + measure.name();
        if (recorded.isEmpty()) {
            return new Shortfall(what, "runs up to 0.9.0 have no measures, so run the study again with --replace");
        } else if (recorded.contains(measure)) {
            return new Shortfall(what, "it needs a value after the warm-up, on the engine simulated or akka");
        }
        return new Shortfall(
                what, "the runs have " + recorded.stream().map(Measure::name).collect(Collectors.joining(", ")));
    }

    private static Shortfall unreached(NamedTimes.Event event) {
        return new Shortfall(
                "ended too early for '" + event.value() + "'",
                "a run must last longer than " + event.time() + ", so give such a duration in place of instances");
    }
}
