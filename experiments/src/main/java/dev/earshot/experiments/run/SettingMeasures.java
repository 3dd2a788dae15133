package dev.earshot.experiments.run;

import dev.earshot.experiments.statistics.LatencyEstimate;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.MeasureEstimate;
import dev.earshot.experiments.statistics.MeasureSum;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import dev.earshot.experiments.statistics.UnseenFaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The measures of the runs of one setting. An event that one run knows and another does not has not happened in the
 * other. If no run knows it, its count is unknown: the code of this setting may not record it at all.
 */
@NullMarked
public final class SettingMeasures {
    private record OfRun(long seed, RunMeasures measures) {}

    private final List<OfRun> runs = new ArrayList<>();
    private final SortedMap<Measure, MeasureSum.Kind> kinds = new TreeMap<>(RunMeasures.ORDER);
    /** Whether some run is of a release without measures. */
    private boolean isIncomplete;

    /** What faults the runs may have missed; asked once they are all added. */
    private final Supplier<UnseenFaults> faults;

    /** Of no runs. */
    SettingMeasures(Supplier<UnseenFaults> faults) {
        this.faults = faults;
    }

    void add(Run run) {
        run.measured()
                .measures()
                .ifPresentOrElse(
                        measures -> {
                            runs.add(new OfRun(run.seed(), measures));
                            measures.sums().forEach((measure, sum) -> kinds.putIfAbsent(measure, sum.kind()));
                        },
                        () -> isIncomplete = true);
    }

    /** Those that some run has recorded, in the order of columns. */
    public Set<Measure> recorded() {
        return Collections.unmodifiableSet(kinds.keySet());
    }

    /** Empty if no run has recorded it after its warm-up, or some run is of a release without measures. */
    public Optional<MeasureEstimate> estimate(Measure measure) {
        boolean isCutShort = measure.equals(Measure.GOOD_ROUNDS)
                && runs.stream()
                        .anyMatch(run ->
                                sum(Measure.NO_GOOD_ROUNDS, run.measures()).total() > 0);
        return ofRuns(measure).map(estimate -> isCutShort ? estimate.cutShort() : estimate);
    }

    private Optional<MeasureEstimate> ofRuns(Measure measure) {
        if (isIncomplete || !kinds.containsKey(measure)) {
            return Optional.empty();
        }
        return MeasureEstimate.of(
                measure,
                runs.stream()
                        .map(run -> new MeasureEstimate.OfRun(
                                run.seed(),
                                sum(measure, run.measures()),
                                run.measures().instances()))
                        .toList(),
                faults.get());
    }

    /** The same for any statistic, given the samples of the latencies of these runs. */
    public Optional<StatisticEstimate> estimate(
            Statistic statistic, Function<LatencyStatistic, Optional<PooledLatencies>> samples) {
        return statistic instanceof LatencyStatistic latency
                ? samples.apply(latency).map(pool -> new LatencyEstimate(pool, latency))
                : estimate((Measure) statistic).map(StatisticEstimate.class::cast);
    }

    /** What a run of this setting has of the measure. */
    MeasureSum sum(Measure measure, RunMeasures run) {
        MeasureSum.Kind kind = kinds.getOrDefault(measure, MeasureSum.Kind.MEAN);
        return run.sums()
                .getOrDefault(measure, new MeasureSum(kind, 0, kind == MeasureSum.Kind.EVENTS ? run.instances() : 0));
    }
}
