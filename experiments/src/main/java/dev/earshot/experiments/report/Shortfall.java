package dev.earshot.experiments.report;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.MeasuredWindow;
import dev.earshot.experiments.NamedTimes;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.TimedEvent;
import dev.earshot.experiments.latency.DelayTrait;
import dev.earshot.experiments.run.Measurements;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.SettingMeasures;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.MeasureEstimate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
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

    static final Shortfall PART_OF_TRACE = new Shortfall(
            "may have replayed only a part of a trace",
            "give the trace a clock and the study a duration, and measure it anew with --replace");

    static final Shortfall OPEN_WARM_UP = new Shortfall(
            "may have met an event in the warm-up",
            "runs up to 0.10.0 do not store when overlapping instances ended it, so measure them anew with --replace");

    /** Collects the runs of one setting. */
    static final class Finder {
        private final Function<Key, String> values;
        private final NamedTimes times;
        private final SettingTraits traits;
        private final List<MeasuredWindow> windows = new ArrayList<>();
        private boolean isCutOff;
        private boolean storesWindows;

        Finder(Function<Key, String> values, SettingTraits traits) {
            this.values = values;
            this.times = NamedTimes.of(values);
            this.traits = traits;
        }

        SettingTraits traits() {
            return traits;
        }

        void add(Measurements run) {
            if (Double.isNaN(run.get(Metric.LENGTH))) {
                isCutOff |= run.get(Metric.CUT_OFF) > 0 || (!run.isFinished() && !hadTheWholeLimit(run));
            }
            storesWindows = !Double.isNaN(run.get(Metric.WINDOW_END));
            windows.add(storesWindows ? run.window() : estimatedWindow(run));
        }

        /** Of a run up to 0.10.0. Its window starts with the first proposal after the warm-up, unless instances overlap. */
        private MeasuredWindow estimatedWindow(Measurements run) {
            double length = Double.isNaN(run.get(Metric.LENGTH))
                    ? Math.rint(1e9 * run.get(Metric.DECIDED) / run.get(Metric.THROUGHPUT))
                    : run.get(Metric.LENGTH);
            double start = length - run.get(Metric.MEASURED);
            // a stored run that decided nothing does not say how long it was
            double end = Double.isNaN(length) ? Double.POSITIVE_INFINITY : length;
            return new MeasuredWindow(
                    warmsUp() && run.isFinished() && start > 0 ? start : 0,
                    times.duration() == 0 ? end : Math.min(end, (double) times.duration()));
        }

        private boolean warmsUp() {
            return !List.of(Key.WARM_UP.byDefault(), "0").contains(values.apply(Key.WARM_UP));
        }

        /** Where instances overlap, one of the warm-up may still be open long after the first proposal that follows it. */
        private boolean mayHideEvent() {
            return !storesWindows
                    && !windows.isEmpty()
                    && warmsUp()
                    && !values.apply(Key.LOAD).equals(Key.LOAD.byDefault())
                    && times.events(traits.traces()).stream().anyMatch(TimedEvent::canBeHidden);
        }

        /** Up to 0.9.0 the limit counted from the end of the duration, or else from the start of the run. */
        private boolean hadTheWholeLimit(Measurements run) {
            return times.last() == times.duration() && (times.duration() > 0 || run.get(Metric.DECIDED) == 0);
        }

        /**
         * The shortfall of the runs, if they have one.
         *
         * @param weight for how many runs each of them stands
         */
        Optional<Shortfall> found(double weight) {
            if (isCutOff) {
                return Optional.of(CUT_OFF);
            }
            return MeasuredWindow.miss(times.events(traits.traces()), windows, weight)
                    .map(miss -> of(miss, times.duration()))
                    .or(() -> Optional.of(OPEN_WARM_UP).filter(any -> mayHideEvent()))
                    .or(() -> Optional.of(PART_OF_TRACE).filter(any -> hasUncheckedTrace()));
        }

        /** Runs up to 0.10.0 do not store when their trace changes, but these would be refused today. */
        private boolean hasUncheckedTrace() {
            return traits.has(DelayTrait.BY_ROWS)
                    || (!storesWindows && traits.has(DelayTrait.WHOLE_TRACE) && times.duration() == 0);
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

    private static Shortfall of(MeasuredWindow.Miss miss, long duration) {
        String event = "'" + miss.event().value() + "'";
        if (miss.isInWarmUp()) {
            return new Shortfall(
                    "had not ended the warm-up by " + event,
                    "all instances of the warm-up must end before " + miss.time()
                            + ", so shorten it, or name a later time");
        }
        return new Shortfall(
                "ended too early for " + event,
                duration > miss.nanos()
                        ? "a run needs whole instances after " + miss.time() + ", so give a longer duration"
                        : "a run must last longer than " + miss.time()
                                + ", so give such a duration in place of instances");
    }
}
