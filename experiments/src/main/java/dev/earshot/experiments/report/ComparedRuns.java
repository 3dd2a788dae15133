package dev.earshot.experiments.report;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.Learning;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.PooledRuns;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.SettingMeasures;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Quantiles;
import dev.earshot.experiments.statistics.RatioEstimator;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The runs of one setting in one folder, to be compared with those in another one. */
public final class ComparedRuns {
    private static final double TAIL = 0.9;

    /** With fewer runs the tail would be the largest value. */
    private static final int TAILED = 10;

    final double[] latencies;
    final double[] withinRuns;
    final double[] decided;
    final int refuted;
    final RatioEstimator throughput;
    final RatioEstimator medians;
    private final List<String> outcomes;
    private final Set<List<?>> stalls;
    /** Whether the figures of single runs mislead, because they include a warm-up or are not independent. */
    final boolean onlyPooled;
    /** The seeds of the runs that share their random numbers. */
    final Set<Long> shared;

    private final Optional<PooledLatencies> pool;
    private final Optional<PooledLatencies> gaps;
    private final SettingMeasures measures;
    private final Optional<Shortfall> shortfall;
    private final Map<List<String>, SettingTraits> traits = new LinkedHashMap<>();
    private final boolean mayStall;
    private final long watched;
    private final FinishedRuns finished;
    private final boolean lacksHistograms;
    private final ResultOrigins origins;
    private final Set<List<String>> settings;

    /** Keeps of each run only what is compared. */
    static final class Builder {
        private final DoubleStream.Builder latencies = DoubleStream.builder();
        private final DoubleStream.Builder withinRuns = DoubleStream.builder();
        private final DoubleStream.Builder decided = DoubleStream.builder();
        private int refuted;
        private long watched;
        private FinishedRuns finished = FinishedRuns.NONE;
        private ResultOrigins origins = ResultOrigins.NONE;
        boolean onlyPooled;
        final PooledRuns instances = new PooledRuns();
        final Set<List<?>> stalls = new HashSet<>();
        private final RatioEstimator medians = new RatioEstimator();
        private final List<String> outcomes = new ArrayList<>();
        final Set<Long> shared = new HashSet<>();
        /** The values of all keys, for each setting whose runs are taken together. */
        private final Map<List<String>, Shortfall.Finder> settings = new LinkedHashMap<>();

        /** @param part the part of its instances that the run decided */
        void add(Run run, List<String> texts, double part) {
            settings.computeIfAbsent(
                            texts,
                            any -> new Shortfall.Finder(
                                    values(texts), run.measured().traits(values(texts))))
                    .add(run.measured());

            latencies.add(run.measured().get(Metric.LATENCY));
            withinRuns.add(run.measured().get(Metric.LATENCY_P99));
            decided.add(part);
            finished = finished.with(run.measured());
            origins = origins.plus(run.measured().origins());
            medians.add(run.seed(), run.measured().get(Metric.LATENCY), 1);
            outcomes.add(run.seed() + " " + part + " " + run.measured().get(Metric.LATENCY) + " "
                    + run.measured().get(Metric.THROUGHPUT));
            watched += (long) run.measured().get(Metric.WATCHED);
            refuted += run.measured().get(Metric.BROKEN) > 0 ? 1 : 0;
        }

        ComparedRuns build() {
            return new ComparedRuns(this);
        }
    }

    private ComparedRuns(Builder runs) {
        this.latencies = present(runs.latencies);
        this.withinRuns = present(runs.withinRuns);
        this.decided = runs.decided.build().toArray();
        this.refuted = runs.refuted;
        this.origins = runs.origins;
        this.settings = runs.settings.keySet();
        this.throughput = runs.instances.throughput();
        this.shared = runs.shared;
        this.medians = runs.medians;
        this.outcomes = runs.outcomes;
        this.stalls = runs.stalls;
        this.onlyPooled = runs.onlyPooled;
        this.pool = runs.instances.pool();
        this.gaps = runs.instances.gaps();
        this.measures = runs.instances.measures();
        this.mayStall = runs.instances.mayStall();
        this.watched = runs.watched;
        this.finished = runs.finished;
        this.lacksHistograms = runs.instances.lacksHistograms();
        runs.settings.forEach((texts, finder) -> traits.put(texts, finder.traits()));
        boolean isUnmeasured =
                runs.instances.anyFinishedWithinWarmUp() || (pool.isEmpty() && !lacksHistograms && finished.suffice());
        this.shortfall = runs.settings.values().stream()
                .flatMap(finder -> finder.found(1).stream())
                .findFirst()
                .or(() -> Optional.of(Shortfall.WITHIN_WARM_UP).filter(any -> isUnmeasured));
    }

    /**
     * Whether these are the other's runs, and no timeout that has yet to expire could tell them apart. Where a fault may
     * still come, any key could decide what it costs.
     */
    boolean repeats(ComparedRuns other) {
        return outcomes.equals(other.outcomes)
                && stalls.equals(other.stalls)
                && (!mayStall || hasSettingsOf(other))
                && (pool.isEmpty()
                        || other.pool.isEmpty()
                        || pool.get().all().text().equals(other.pool.get().all().text()));
    }

    private boolean hasSettingsOf(ComparedRuns other) {
        return Stream.of(Key.values())
                .allMatch(key -> key == Key.MONITOR || values(key).equals(other.values(key)));
    }

    /** The latencies of all instances; empty if there are none, or histograms are lacking. */
    public Optional<PooledLatencies> pool() {
        return pool;
    }

    /** The sample that the statistic is taken of; empty if the runs lack it. */
    public Optional<PooledLatencies> sample(LatencyStatistic statistic) {
        return statistic.isGap() ? gaps : pool;
    }

    /** What they have recorded. */
    public SettingMeasures measures() {
        return measures;
    }

    /** What they say of the statistic; empty if they lack it. */
    public Optional<StatisticEstimate> estimate(Statistic statistic) {
        return measures.estimate(statistic, this::sample);
    }

    /** Why they do not show what their study asks; empty if they do. */
    public Optional<Shortfall> shortfall() {
        return shortfall;
    }

    /** Whether something in them can learn during a run. */
    public boolean canLearn() {
        return traits.values().stream().anyMatch(it -> it.learning() != Learning.NOTHING);
    }

    /** The value of each key, in a list that has the order of the keys. */
    static Function<Key, String> values(List<String> texts) {
        return key -> texts.get(key.ordinal());
    }

    /** Whether runs of an earlier release kept only the medians of their instances. */
    public boolean lacksHistograms() {
        return lacksHistograms;
    }

    /** All decisions over all the time, per second. */
    public double throughput() {
        return throughput.estimate();
    }

    private static double[] present(DoubleStream.Builder values) {
        return values.build().filter(value -> !Double.isNaN(value)).toArray();
    }

    /** The values that the key has in these runs; several only if the comparison ignores it. */
    public List<String> values(Key key) {
        return settings.stream()
                .map(texts -> texts.get(key.ordinal()))
                .distinct()
                .toList();
    }

    /** Whether they include the start of a learning timeout. */
    public boolean startCold() {
        return traits.entrySet().stream()
                .anyMatch(it -> it.getValue().learning().startsCold(values(it.getKey())));
    }

    /** How many instances were monitored; empty if all were to be. */
    public OptionalLong monitoredOnly() {
        return values(Key.MONITOR).equals(List.of(Key.MONITOR.byDefault()))
                ? OptionalLong.empty()
                : OptionalLong.of(watched);
    }

    /** Where their results came from. */
    public ResultOrigins origins() {
        return origins;
    }

    /** How many of them finished. */
    public FinishedRuns finished() {
        return finished;
    }

    /** How many runs there are. */
    public int runs() {
        return decided.length;
    }

    /** The median over runs of the latency, infinite if it is undecided. */
    public double median() {
        return quantile(latencies, 0.5);
    }

    /** The quantile 0.9 over runs of the latency; not a number if there are fewer than ten. */
    public double tail() {
        return latencies.length < TAILED ? Double.NaN : quantile(latencies, TAIL);
    }

    /** The median over runs of the quantile 0.99 within each; not a number if runs have too few instances for one. */
    public double tailWithin() {
        return quantile(withinRuns, 0.5);
    }

    /** The fraction of the instances that was decided. */
    public double decided() {
        return Arrays.stream(decided).average().orElse(Double.NaN);
    }

    /** In how many runs a claim was false. */
    public int refuted() {
        return refuted;
    }

    private static double quantile(double[] values, double part) {
        return values.length == 0 ? Double.NaN : Quantiles.of(values).at(part);
    }
}
