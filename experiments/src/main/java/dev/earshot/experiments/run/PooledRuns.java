package dev.earshot.experiments.run;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.StallCauses;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.QuantileRecorder;
import dev.earshot.experiments.statistics.RatioEstimator;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import dev.earshot.experiments.statistics.UnseenFaults;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The latencies and the throughput of some runs together. A run of 0.4.0 or before has no histogram. It still gives its
 * throughput, and its latency if it had one instance.
 */
@NullMarked
public final class PooledRuns {
    private final List<PooledLatencies.RunLatencies> parts = new ArrayList<>();
    private final List<PooledLatencies.RunLatencies> gaps = new ArrayList<>();
    private final SettingMeasures measures = new SettingMeasures(this::unseenFaults);
    private final RatioEstimator throughput = new RatioEstimator();
    private final DoubleSummaryStatistics medians = new DoubleSummaryStatistics();
    private boolean lacksHistograms;
    private boolean lacksGaps;
    private boolean anyFinishedWithinWarmUp;
    private boolean mayStall;
    private int timedOut;
    /** What an event that no run had could cost an instance, and a run; each is summed over the runs. */
    private double costsToInstances;

    private double costsToRuns;

    /** How many instances of a run such an event could meet, and how many a run has; each is summed over the runs. */
    private double instancesMet;

    private double measuredInstances;

    /** How many random changes of the network the runs are expected to have met. */
    private double changes;

    /** The same for the random crashes of one process, and of all. */
    private double crashesOfOne;

    private double crashes;
    /** How long an instance of a run that hangs can have waited. */
    private double longestWait;

    /** Of no runs. */
    public PooledRuns() {}

    /** Of these runs of a setting. */
    public static PooledRuns of(Setting setting, List<Run> runs) {
        PooledRuns all = new PooledRuns();
        if (runs.isEmpty()) {
            return all;
        }
        StallCauses stalls =
                StallCauses.of(setting::value, runs.get(0).measured().traits(setting::value));
        runs.forEach(run -> all.add(run, setting.workload().instances(), stalls));
        return all;
    }

    /** Adds a run that was to have this many instances. */
    public void add(Run run, long instances, StallCauses stalls) {
        Measurements measured = run.measured();
        long limit = stalls.limit();
        double timeout = measured.get(Metric.TIMEOUT_MEAN);
        timeout = Double.isNaN(timeout) ? stalls.timeout() : timeout;
        costsToInstances += stalls.costToOneInstance(timeout);
        Optional<LatencyHistogram> histogram = measured.histogram();
        if (histogram.isPresent()) {
            costsToRuns += stalls.costToOneRun(timeout, histogram.get(), measured.get(Metric.MEASURED));
            instancesMet += stalls.instancesMet(timeout, histogram.get(), measured.get(Metric.MEASURED));
            measuredInstances += (double) histogram.get().count();
        } else {
            costsToRuns += stalls.costToOneInstance(timeout);
        }
        double length = length(measured);
        if (length > 0) {
            changes += stalls.chanceOfChange(length);
            crashesOfOne += stalls.crashRate() * length;
            crashes += stalls.n() * stalls.crashRate() * length;
        }
        // the limit counts from the latest time of a random change, except in runs up to 0.9.0
        long countedFrom = Double.isNaN(measured.get(Metric.LENGTH))
                ? 0
                : stalls.change().map(StallCauses.TimeRange::latest).orElse(0L);
        longestWait = Math.max(longestWait, (double) countedFrom + limit);
        timedOut += measured.get(Metric.TIMEOUT) > 0 ? 1 : 0;
        medians.accept(measured.get(Metric.LATENCY));
        mayStall |= !stalls.causes().isEmpty() || (stalls.byJitter() && medians.getMin() < medians.getMax());
        addGap(run);
        measures.add(run);
        if (measured.histogram().isPresent()) {
            LatencyHistogram latencies = measured.histogram().get();
            parts.add(new PooledLatencies.RunLatencies(run.seed(), latencies));
            throughput.add(run.seed(), (double) latencies.decided(), measured.get(Metric.MEASURED) / 1e9);
            anyFinishedWithinWarmUp |= latencies.count() == 0
                    && Double.isNaN(measured.get(Metric.WARM_UP))
                    && measured.get(Metric.DECIDED) == (double) instances;
            return;
        }
        double decided = measured.get(Metric.DECIDED);
        double rate = measured.get(Metric.THROUGHPUT);
        if (!Double.isNaN(rate)) {
            throughput.add(run.seed(), decided, rate > 0 ? decided / rate : limit / 1e9);
        }
        if (instances > 1) {
            lacksHistograms = true;
            return;
        }
        parts.add(single(run, decided > 0, decided > 0 ? measured.get(Metric.LATENCY) : (double) limit));
    }

    /** A run that finished within its warm-up has no gap. */
    private void addGap(Run run) {
        Measurements measured = run.measured();
        double gap = measured.get(Metric.LONGEST_GAP);
        lacksGaps |= measured.layout() < 7;
        if (!Double.isNaN(gap) || !measured.isFinished()) {
            gaps.add(single(run, measured.isFinished(), Double.isNaN(gap) ? 0 : gap));
        }
    }

    /** The one value that a run adds to a sample. It is only a lower bound if what it measures has not ended. */
    private static PooledLatencies.RunLatencies single(Run run, boolean hasEnded, double nanos) {
        QuantileRecorder one = new QuantileRecorder();
        if (hasEnded) {
            one.add(nanos);
        } else {
            one.addUndecided(1, (long) nanos);
        }
        return new PooledLatencies.RunLatencies(run.seed(), one.latencies());
    }

    /** About how long the run took. The length of its warm-up is not stored, but the number of its instances is. */
    private static double length(Measurements run) {
        double counted = run.histogram().map(it -> (double) it.count()).orElse(0.0);
        return run.get(Metric.MEASURED) * (counted == 0 ? 1 : Math.max(1, run.get(Metric.PROPOSED) / counted));
    }

    /** Whether a round of these settings can wait out its timeout by chance. */
    public boolean mayStall() {
        return mayStall;
    }

    /** Whether some run kept only the median of its instances. */
    public boolean lacksHistograms() {
        return lacksHistograms;
    }

    /**
     * Whether the warm-up of a stored study used up all instances of some run. The figures are then those of the slower
     * runs alone.
     */
    public boolean anyFinishedWithinWarmUp() {
        return anyFinishedWithinWarmUp;
    }

    /** The latencies; empty if histograms are lacking, or no instance came after the warm-up. */
    public Optional<PooledLatencies> pool() {
        return lacksHistograms ? Optional.empty() : PooledLatencies.of(parts, unseenFaults());
    }

    /** The longest gap of each run; empty if a run is of a release that did not measure it. */
    public Optional<PooledLatencies> gaps() {
        return lacksGaps ? Optional.empty() : PooledLatencies.of(gaps, new UnseenFaults(stall(costsToInstances), 1, 0));
    }

    /** The sample that the statistic is taken of. */
    public Optional<PooledLatencies> sample(LatencyStatistic statistic) {
        return statistic.isGap() ? gaps() : pool();
    }

    /** Their measures. */
    public SettingMeasures measures() {
        return measures;
    }

    /** What the runs say of the statistic; empty if they lack it. */
    public Optional<StatisticEstimate> estimate(Statistic statistic) {
        return measures.estimate(statistic, this::sample);
    }

    /** The one allowance of all statistics over instances. A rare fault may meet all instances of its run. */
    private UnseenFaults unseenFaults() {
        double met = stallsByChance() ? Math.max(instancesMet, rareFaults() * measuredInstances) / parts.size() : 1;
        return new UnseenFaults(stall(costsToRuns), met > 1 ? met : 1, exposed());
    }

    /** The share of the runs that is expected to meet a {@linkplain #rareFaults rare fault}. */
    private double exposed() {
        double faults =
                (changes < PooledLatencies.FEW ? changes : 0) + (crashesOfOne < PooledLatencies.FEW ? crashes : 0);
        return Math.min(1, faults / parts.size());
    }

    private boolean stallsByChance() {
        return mayStall || (timedOut > 0 && timedOut < parts.size());
    }

    /** What an event that no run had could add to the sample, given the sum of its costs over the runs. */
    private double stall(double costs) {

        return stallsByChance() ? Math.max(costs / parts.size(), rareFaults() * longestWait) : 0;
    }

    /**
     * No timeout bounds what a change of the network or a crash costs. A timeout below the new round trip may never decide,
     * and nor may an algorithm that needs the crashed process. So until the runs have met enough such faults to show their
     * cost, one counts as a hang. This is how many of them the runs are expected to have met, at most 1. The crash of each
     * process may have its own cost.
     */
    private double rareFaults() {
        return Math.min(
                1,
                Math.max(
                        changes < PooledLatencies.FEW ? changes : 0, crashesOfOne < PooledLatencies.FEW ? crashes : 0));
    }

    /** All decisions over all the time, per second. */
    public RatioEstimator throughput() {
        return throughput;
    }
}
