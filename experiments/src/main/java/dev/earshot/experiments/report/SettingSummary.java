package dev.earshot.experiments.report;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.latency.DelayTrait;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.PooledRuns;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.SettingMeasures;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Proportion;
import dev.earshot.experiments.statistics.Quantiles;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Aggregates the runs of one setting. Runs are independent of each other, but the events within a run are not, so all
 * intervals treat each run as a cluster.
 *
 * @param setting the setting
 * @param runs its runs, in the order of repetitions
 * @param latencies of all their instances after the warm-up; see {@link PooledRuns#pool()} for when it is empty
 * @param gaps the longest gap between the decisions of each run; see {@link PooledRuns#gaps()}
 * @param measures what they have recorded
 * @param throughput all their decisions over all their time, per second
 * @param lacksHistograms whether runs of an earlier release kept only the medians of their instances
 * @param finishesWithinWarmUp see {@link PooledRuns#anyFinishedWithinWarmUp}
 */
public record SettingSummary(
        Setting setting,
        List<Run> runs,
        Optional<PooledLatencies> latencies,
        Optional<PooledLatencies> gaps,
        SettingMeasures measures,
        Optional<Interval> throughput,
        boolean lacksHistograms,
        boolean finishesWithinWarmUp) {
    /** Copies the list. */
    public SettingSummary {
        runs = List.copyOf(runs);
    }

    /** Summarises these runs of the setting. */
    public static SettingSummary of(Setting setting, List<Run> runs) {
        PooledRuns all = PooledRuns.of(setting, runs);
        Optional<PooledLatencies> latencies = all.pool();
        Optional<Interval> throughput = all.throughput().interval();
        if (latencies.isPresent() && setting.workload().load().rate() == 0) {
            throughput = throughput.map(latencies.get()::allowingStalls);
        }
        return new SettingSummary(
                setting,
                runs,
                latencies,
                all.gaps(),
                all.measures(),
                throughput,
                all.lacksHistograms(),
                all.anyFinishedWithinWarmUp());
    }

    /** The traits of the setting, as its runs store them. */
    SettingTraits traits() {
        return runs.get(0).measured().traits(setting::value);
    }

    /** The sample that the statistic is taken of. */
    public Optional<PooledLatencies> sample(LatencyStatistic statistic) {
        return statistic.isGap() ? gaps : latencies;
    }

    /** What its runs say of the statistic; empty if they lack it. */
    public Optional<StatisticEstimate> estimate(Statistic statistic) {
        return measures.estimate(statistic, this::sample);
    }

    /** Whether its runs have several instances. With just one, the longest gap is its latency. */
    public boolean hasGaps() {
        return gaps.isPresent() && instances() > runs.size();
    }

    /** How many of its runs finished. */
    public FinishedRuns finished() {
        FinishedRuns finished = FinishedRuns.NONE;
        for (Run run : runs) {
            finished = finished.with(run.measured());
        }
        return finished;
    }

    /** Whether enough of its runs finished for it to be ranked. */
    public boolean finishes() {
        return finished().suffice();
    }

    /** Why its runs do not show what the study asks; empty if they do. */
    public Optional<Shortfall> shortfall(Statistic goal) {
        return shortfallOf(runs.size(), goal);
    }

    /** The same, if it had this many such runs. More runs are more likely to meet a random fault. */
    public Optional<Shortfall> shortfallOf(int count, Statistic goal) {
        Shortfall.Finder finder = new Shortfall.Finder(setting::value, traits());
        runs.forEach(run -> finder.add(run.measured()));
        return finder.found((double) count / runs.size())
                .or(() -> Optional.of(Shortfall.WITHIN_WARM_UP).filter(any -> isUnmeasured()))
                .or(() -> goal instanceof Measure measure && finishes()
                        ? Shortfall.ofGoal(measure, measures)
                        : Optional.empty());
    }

    /** Whether nothing hangs, but its warm-up left no figure to trust. */
    public boolean isUnmeasured() {
        return finishesWithinWarmUp || (latencies.isEmpty() && !lacksHistograms && finishes());
    }

    /** What a table says of it, if it is not ranked. */
    public String whyLeftOut() {
        return "left out" + (finishes() ? "" : ": " + finished().text());
    }

    /** Whether it replays a trace, which suggests a sample, but its runs all have the same latencies. */
    boolean replaysOneRun() {
        return runs.size() > 1
                && traits().has(DelayTrait.TRACE)
                && runs.stream()
                                .map(run -> run.measured().histogram().map(LatencyHistogram::text))
                                .distinct()
                                .count()
                        == 1;
    }

    /** The figure of every run that has it. */
    public double[] values(Metric metric) {
        if (metric == Metric.TIMEOUT_MEAN
                && runs.stream().anyMatch(run -> run.measured().measures().isPresent())) {
            // in the stored runs of 0.9.0, that figure includes the warm-up
            return values(
                    runs.stream()
                            .filter(run -> run.measured().measures().isPresent())
                            .toList(),
                    metric);
        }
        return values(runs, metric);
    }

    private static double[] values(List<Run> runs, Metric metric) {
        return runs.stream()
                .mapToDouble(run -> run.measured().get(metric))
                .filter(value -> !Double.isNaN(value))
                .toArray();
    }

    /** A quantile of the figure over the runs with its 95 % interval; nothing if no run has it. */
    public Optional<Interval> quantile(Metric metric, double part) {
        double[] values = values(metric);
        return values.length == 0
                ? Optional.empty()
                : Optional.of(Quantiles.of(values).interval(part));
    }

    /** The algorithm's messages, the signals and the notices, of the run with the median number of messages. */
    public String messagesByPurpose(DoubleFunction<String> number) {
        double median = quantile(Metric.MESSAGES, 0.5).map(Interval::estimate).orElse(Double.NaN);
        return runs.stream()
                .map(Run::measured)
                .filter(run -> run.get(Metric.MESSAGES) == median && run.get(Metric.SIGNALS) >= 0)
                .limit(1)
                .flatMap(run -> Stream.of(Metric.ALGORITHM_MESSAGES, Metric.SIGNALS, Metric.NOTICES)
                        .map(run::get))
                .map(number::apply)
                .collect(Collectors.joining(" + "));
    }

    /** The sum over the runs. */
    public double sum(Metric metric) {
        double sum = 0;
        for (double value : values(metric)) {
            sum += value;
        }
        return sum;
    }

    /** Where the results of all runs came from. */
    public ResultOrigins origins() {
        return runs.stream().map(run -> run.measured().origins()).reduce(ResultOrigins.NONE, ResultOrigins::plus);
    }

    /** How many of the proposed instances fell back to timed rounds, for a cell of a table. */
    public String fallbacks() {
        return RuntimeHelp.share(origins(), (long) sum(Metric.PROPOSED));
    }

    /** In how many of the proposed instances the runtime overrode the policy, for a cell of a table. */
    public String overrides() {
        ResultOrigins origins = origins();
        return origins.countsOverrides() ? origins.overridden() + " of " + (long) sum(Metric.PROPOSED) : "unknown";
    }

    /** The planned number of instances, over all runs. */
    public long instances() {
        return (long) Arrays.stream(planned()).sum();
    }

    private double[] planned() {
        return setting.workload().design().duration() > 0
                ? values(Metric.PROPOSED)
                : runs.stream()
                        .mapToDouble(
                                run -> run.measured().planned(setting.workload().instances()))
                        .toArray();
    }

    /** The fraction of the planned instances that were decided. */
    public Optional<Interval> decided() {
        return Proportion.ofGroups(values(Metric.DECIDED), planned());
    }

    /** The ratio of the first count to the second, with its 95 % interval; empty if the second is zero. */
    public Optional<Interval> proportion(Metric some, Metric all) {
        List<Run> having = runs.stream()
                .filter(run -> !Double.isNaN(run.measured().get(some)))
                .toList();
        return Proportion.ofGroups(values(having, some), values(having, all));
    }

    /** The fraction of the watched instances with a good phase; nothing if the algorithm states no termination. */
    public Optional<Interval> good() {
        return proportion(Metric.GOOD, Metric.WATCHED);
    }

    /**
     * A high quantile; empty if less than one run lies beyond it, since it would then be just the maximum of a few
     * values.
     */
    public Optional<Interval> tail(Metric metric, double part) {
        return values(metric).length * (1 - part) < 1 - 1e-9 ? Optional.empty() : quantile(metric, part);
    }

    /** A run in the middle: that whose latency is nearest to the median from below. */
    Run typical() {
        List<Run> sorted = runs.stream()
                .sorted((a, b) -> Double.compare(
                        a.measured().get(Metric.LATENCY), b.measured().get(Metric.LATENCY)))
                .toList();
        return sorted.get((sorted.size() - 1) / 2);
    }
}
