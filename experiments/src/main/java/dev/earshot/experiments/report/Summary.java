package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Learning;
import dev.earshot.experiments.RequiredKeys;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Rows;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.RunMeasures;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.LatencyEstimate;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.MeasureEstimate;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.StatisticEstimate;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an experiment found.
 *
 * @param experiment what was run
 * @param settings those of its settings that have runs, in the order of the grid
 * @param lacking a sentence for each part of the question that the runs leave open
 * @param unnamed the keys that a stored study must name before it is ranked
 * @param isOfOtherCode whether the runs may be of other classes or files than the study names today
 */
public record Summary(
        Experiment experiment,
        List<SettingSummary> settings,
        List<String> lacking,
        List<Key> unnamed,
        boolean isOfOtherCode) {
    /** The version of {@link #data}; it changes when a member changes its meaning or is removed. */
    public static final int VERSION = 1;

    /** A note names this many settings, and counts the others. */
    private static final int MOST_NAMED = 3;

    /** Figures of which the median over runs is given. */
    private static final List<Metric> MEDIANS = List.of(
            Metric.FIRST,
            Metric.AFTER_CHANGE,
            Metric.ROUNDS,
            Metric.PHASES,
            Metric.MESSAGES,
            Metric.ALGORITHM_MESSAGES,
            Metric.SIGNALS,
            Metric.NOTICES,
            Metric.TIMEOUT_MEAN,
            Metric.THROUGHPUT,
            Metric.HEARD,
            Metric.KERNEL,
            Metric.UNTIL_GOOD);

    private static final List<Metric> SUMS = List.of(
            Metric.PROPOSED,
            Metric.DECIDED,
            Metric.ENOUGH,
            Metric.TIMEOUT,
            Metric.CATCH_UP,
            Metric.LATE,
            Metric.EARLY,
            Metric.WATCHED,
            Metric.KEPT,
            Metric.GOOD,
            Metric.ROUNDS_SEEN,
            Metric.BROKEN,
            Metric.COLD,
            Metric.CUT_OFF);

    /** Copies the lists. */
    public Summary {
        settings = List.copyOf(settings);
        lacking = List.copyOf(lacking);
        unnamed = List.copyOf(unnamed);
    }

    /** Of runs that leave nothing open. */
    public Summary(Experiment experiment, List<SettingSummary> settings) {
        this(experiment, settings, List.of(), List.of(), false);
    }

    /** Summarises these runs of the experiment. */
    public static Summary of(Experiment experiment, List<Run> runs) {
        Map<Integer, List<Run>> bySetting = runs.stream().collect(Collectors.groupingBy(Run::setting));
        List<SettingSummary> settings = new ArrayList<>();
        for (Setting setting : experiment.settings()) {
            if (bySetting.containsKey(setting.index())) {
                settings.add(SettingSummary.of(setting, bySetting.get(setting.index())));
            }
        }
        return new Summary(experiment, settings);
    }

    /** The same runs, which also leave this open. */
    public Summary lacking(List<String> sentences) {
        return new Summary(
                experiment,
                settings,
                Stream.concat(lacking.stream(), sentences.stream()).toList(),
                unnamed,
                isOfOtherCode);
    }

    /** The same runs, which may be of other classes or files, and are therefore not ranked. */
    public Summary ofOtherCode() {
        return new Summary(experiment, settings, lacking, unnamed, true);
    }

    /** The same runs, of a study that names only these keys. */
    public Summary naming(Predicate<Key> isNamed) {
        BooleanSupplier canLearn =
                () -> settings.stream().anyMatch(it -> it.traits().learning() != Learning.NOTHING);
        return new Summary(
                experiment,
                settings,
                lacking,
                experiment.ranks() ? RequiredKeys.lackedByRanking(isNamed, canLearn) : List.of(),
                isOfOtherCode);
    }

    /** Why no setting is ranked, if the study lacks keys for that, or its code is in doubt. */
    Optional<String> whyUnranked() {
        return unnamed.stream()
                .map(Key::word)
                .reduce((one, other) -> one + " and no " + other)
                .map("the study names no "::concat)
                .or(() -> Optional.of("the runs may be of other code").filter(any -> isOfOtherCode));
    }

    /** Whether some setting has no run. */
    boolean lacksSettings() {
        return settings.size() < experiment.settings().size();
    }

    SettingSummary settingOf(Run run) {
        return settings.stream()
                .filter(it -> it.setting().index() == run.setting())
                .findFirst()
                .orElseThrow();
    }

    /** The stopping rule, as {@link #data} has it. */
    public static Optional<String> until(Experiment experiment) {
        return experiment.until().map(it -> it.statistic().name() + " within " + Rows.number(100 * it.within()) + "%");
    }

    /** The number of runs. */
    public int runs() {
        return settings.stream().mapToInt(setting -> setting.runs().size()).sum();
    }

    /** The first run in which a claim was false. */
    public Optional<Run> broken() {
        return settings.stream()
                .flatMap(setting -> setting.runs().stream())
                .filter(run -> run.measured().get(Metric.BROKEN) > 0)
                .findFirst();
    }

    /** The simulated run that the report draws: the median one of the median setting. */
    public Optional<Run> drawn() {
        List<SettingSummary> decided = settings.stream()
                .filter(setting -> !setting.setting().workload().real() && Double.isFinite(median(setting)))
                .sorted(Comparator.comparingDouble(Summary::median))
                .toList();
        return decided.isEmpty()
                ? Optional.empty()
                : Optional.of(decided.get(decided.size() / 2).typical());
    }

    private static double median(SettingSummary setting) {
        return setting.quantile(Metric.LATENCY, 0.5).map(Interval::estimate).orElse(Double.POSITIVE_INFINITY);
    }

    /** The planned number of instances, over all runs. */
    public long instances() {
        return settings.stream().mapToLong(SettingSummary::instances).sum();
    }

    /** How many of them were not decided. */
    public long undecided() {
        return instances() - sum(Metric.DECIDED);
    }

    /** The sum over all settings. */
    public long sum(Metric metric) {
        return (long)
                settings.stream().mapToDouble(setting -> setting.sum(metric)).sum();
    }

    /** Where the results of all settings came from. */
    public ResultOrigins origins() {
        return settings.stream().map(SettingSummary::origins).reduce(ResultOrigins.NONE, ResultOrigins::plus);
    }

    /** A sentence for each {@link Shortfall} of its settings. */
    public List<String> unanswered() {
        Map<Shortfall, List<String>> labels = new LinkedHashMap<>();
        settings.forEach(setting -> setting.shortfall(experiment.goal())
                // a stored study with a removed warm-up or trace ranks nothing either, but keeps its exit code
                .filter(it -> !it.equals(Shortfall.PART_OF_TRACE))
                .filter(it -> !(it.equals(Shortfall.WITHIN_WARM_UP) && experiment.warmsUpWithin()))
                .ifPresent(it ->
                        labels.computeIfAbsent(it, any -> new ArrayList<>()).add(label(setting))));
        List<String> sentences = new ArrayList<>();
        labels.forEach((shortfall, some) ->
                sentences.add((some.size() == settings.size() ? "the study" : ToldResults.enumeration(some, MOST_NAMED))
                        + " " + shortfall.what() + "; " + shortfall.remedy()));
        experiment.plot().named().forEach(axis -> {
            if (axis instanceof Measure measure
                    && !axis.equals(experiment.goal())
                    && settings.stream().allMatch(it -> it.estimate(axis).isEmpty())) {
                Shortfall lack = Shortfall.unrecorded(measure, measures());
                sentences.add("the study " + lack.what() + " for its plot; " + lack.remedy());
            }
        });
        return sentences;
    }

    /** The measures that some setting has recorded, in the order of columns. */
    public List<Measure> measures() {
        return settings.stream()
                .flatMap(setting -> setting.measures().recorded().stream())
                .distinct()
                .sorted(RunMeasures.ORDER)
                .toList();
    }

    /** The line that names the rules of the runtime. */
    public String rules() {
        return RuntimeHelp.rules(experiment.axes().get(Key.RULES));
    }

    /** How much the runtime helped, and which processes computed no result in all runs of a setting. */
    public List<String> help() {
        Map<PidSet, List<String>> labels = new LinkedHashMap<>();
        for (SettingSummary setting : settings) {
            labels.computeIfAbsent(setting.origins().onlyTold(), processes -> new ArrayList<>())
                    .add(label(setting));
        }
        List<String> lines = new ArrayList<>(RuntimeHelp.timeoutLines(origins()));
        lines.addAll(SidelinedLines.ofSettings(settings, SettingSummary::origins, this::label));
        ToldResults.count(origins()).ifPresent(lines::add);
        labels.forEach((processes, some) -> {
            String where =
                    labels.size() == 1 ? "" : "in the runs of " + ToldResults.enumeration(some, MOST_NAMED) + ", ";
            ToldResults.onlyTold(processes, where).ifPresent(lines::add);
        });
        return lines;
    }

    private String label(SettingSummary setting) {
        return "(" + Plots.label(setting, experiment.varied()) + ")";
    }

    /** All of it as data: maps, lists, strings, numbers and null; infinite values become null. */
    public Map<String, Object> data() {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("version", VERSION);
        data.put("name", experiment.name());
        data.put("question", experiment.question());
        data.put("seed", experiment.seed());
        data.put("repetitions", experiment.repetitions());
        data.put("until", until(experiment).orElse(null));
        data.put("x", experiment.x().key().word());
        experiment
                .x()
                .argument()
                .ifPresent(any -> data.put("x_argument", experiment.x().name()));
        data.put("goal", experiment.goal().name());
        Map<String, Object> axes = new LinkedHashMap<>();
        experiment.namedAxes().forEach((key, values) -> axes.put(key.word(), values));
        data.put("axes", axes);
        data.put("confidence", 0.95);
        data.put("runs", runs());
        data.put("cells", settings.stream().map(this::data).toList());
        data.put(
                "rankings",
                Ranking.of(this).stream()
                        .filter(any -> !lacksHistograms())
                        .map(Ranking::data)
                        .toList());
        if (!lacking.isEmpty()) {
            data.put("lacking", lacking);
        }
        List<String> unanswered = unanswered();
        if (!unanswered.isEmpty()) {
            data.put("unanswered", unanswered);
        }
        return data;
    }

    private Map<String, Object> data(SettingSummary setting) {
        Map<String, Object> data = new LinkedHashMap<>();
        Map<String, Object> values = new LinkedHashMap<>();
        experiment
                .namedAxes()
                .keySet()
                .forEach(key -> values.put(key.word(), setting.setting().texts().get(key)));
        data.put("setting", values);
        Map<String, Object> arguments = new LinkedHashMap<>();
        experiment.arguments().forEach(axis -> arguments.put(axis.name(), axis.valueIn(setting.setting())));
        arguments.values().removeIf(""::equals);
        data.put("arguments", arguments);
        data.put("runs", setting.runs().size());
        data.put("instances", setting.instances());
        for (Metric metric : SUMS) {
            data.put(metric.column(), (long) setting.sum(metric));
        }
        data.put("decided_fraction", interval(setting.decided()));
        Map<String, Object> latency = new LinkedHashMap<>();
        latency.put("p50", interval(setting.quantile(Metric.LATENCY, 0.5)));
        latency.put("p90", interval(setting.tail(Metric.LATENCY, 0.9)));
        latency.put("p99", interval(setting.tail(Metric.LATENCY, 0.99)));
        data.put(Metric.LATENCY.column(), latency);
        data.put(Metric.LATENCY_P99.column(), interval(setting.quantile(Metric.LATENCY_P99, 0.5)));
        for (Metric metric : MEDIANS) {
            data.put(metric.column(), interval(setting.quantile(metric, 0.5)));
        }
        data.put("kept_fraction", interval(setting.proportion(Metric.KEPT, Metric.WATCHED)));
        data.put("good_fraction", interval(setting.good()));
        Map<String, Object> predicates = new LinkedHashMap<>();
        Metric.PREDICATES.forEach(
                (metric, name) -> predicates.put(name, interval(setting.proportion(metric, Metric.ROUNDS_SEEN))));
        data.put("predicates", predicates);
        data.put("instance_latency_ns", setting.latencies().map(Summary::data).orElse(null));
        data.put(
                Metric.LONGEST_GAP.column(),
                setting.gaps().map(gaps -> data(gaps, LatencyStatistic.GAP)).orElse(null));
        data.put("decisions_per_s", interval(setting.throughput()));
        data.put("origins", ToldResults.data(setting.origins()));
        Map<String, Object> measures = new LinkedHashMap<>();
        for (Measure measure : setting.measures().recorded()) {
            setting.estimate(measure).ifPresent(it -> measures.put(measure.label(), data(it)));
        }
        data.put("measures", measures);
        return data;
    }

    /** The latencies of all instances as data. */
    public static Map<String, Object> data(PooledLatencies pool) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("count", pool.all().count());
        data.put("undecided", pool.all().undecided());
        LatencyStatistic.REPORTED.forEach(statistic -> data.put(statistic.key(), data(pool, statistic)));
        data.put("mean_at_least", pool.estimate(LatencyStatistic.MEAN));
        data.put("max", finite(pool.all().at(1)));
        return data;
    }

    /** One statistic of them as data. */
    public static Map<String, Object> data(PooledLatencies pool, LatencyStatistic statistic) {
        return data(new LatencyEstimate(pool, statistic));
    }

    /** An estimate as data. */
    public static Map<String, Object> data(StatisticEstimate estimate) {
        Map<String, Object> data = interval(Optional.of(estimate.interval()));
        if (estimate.isLowerBound()) {
            data.put("estimate", null);
        }
        if (estimate instanceof MeasureEstimate measure) {
            data.put("kind", measure.kind().name().toLowerCase(Locale.ROOT));
        } else {
            data.put("too_few", estimate.hasTooFew());
        }
        return data;
    }

    /** Whether some runs are of a release that kept only the medians of their instances. */
    public boolean lacksHistograms() {
        return settings.stream().anyMatch(SettingSummary::lacksHistograms);
    }

    /** What a table of latencies must explain: its marks, its empty cells, and the rows of unsafe protocols. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(LatencyText.legend(
                settings.stream().flatMap(it -> it.latencies().stream()).toList(), LatencyStatistic.REPORTED));
        if (settings.stream()
                .anyMatch(it -> it.measures().recorded().stream()
                        .anyMatch(measure -> LatencyText.isOfUnfinished(it, measure)))) {
            notes.add("? too few runs finish, so the measure lacks what the slow instances would have recorded;"
                    + " raise limit, or change the timeout");
        }
        if (lacksHistograms()) {
            notes.add("these runs " + LatencyText.NO_HISTOGRAMS);
        }
        if (experiment.warmsUpWithin()) {
            notes.add("the warm-up of this study is that of 0.8.0, which uses up instances and can bias the figures;"
                    + " --replace measures them anew, after the warm-up");
        }
        if (settings.stream().anyMatch(it -> it.latencies().isEmpty() && !it.lacksHistograms())) {
            notes.add("where latencies are missing, no instance came after the warm-up");
        }
        experiment.until().ifPresent(rule -> {
            long open = settings.stream()
                    .filter(it -> it.runs().size() == experiment.repetitions())
                    .flatMap(it -> it.sample(rule.statistic()).stream())
                    .filter(pool -> !rule.holds(pool))
                    .count();
            if (open > 0) {
                notes.add(
                        "until was not reached in " + open + " of " + settings.size() + " settings; raise repetitions");
            }
        });
        if (settings.stream().anyMatch(it -> it.traits().learning().startsCold(it.setting()::value))) {
            notes.add(Learning.COLD_START);
        }
        if (!unnamed.isEmpty()) {
            notes.add(unnamed.stream()
                    .map(key ->
                            "'" + key.word() + ": " + settings.get(0).setting().value(key) + "'")
                    .collect(Collectors.joining(" and ", "to rank these runs as they are, add ", " to the study")));
        }
        if (settings.stream().anyMatch(SettingSummary::replaysOneRun)) {
            notes.add("all runs of some settings have the same latencies, so they say no more than one run;"
                    + " give a trace the option 'start random' if it lacks that, or add a random fault or load");
        }
        notes.addAll(UnsafeProtocols.warnings(settings, experiment.varied()));
        return notes;
    }

    static Map<String, Object> interval(Optional<Interval> found) {
        if (found.isEmpty()) {
            return null;
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("low", finite(found.get().low()));
        data.put("estimate", finite(found.get().estimate()));
        data.put("high", finite(found.get().high()));
        return data;
    }

    private static Double finite(double value) {
        return Double.isFinite(value) ? (Double) value : null;
    }

    /** How many instances were monitored; empty if all settings monitor all. */
    public Optional<String> monitoring() {
        List<String> shares = experiment().axes().get(Key.MONITOR);
        return settings().stream()
                        .allMatch(it -> it.setting().workload().design().monitored() == 1)
                ? Optional.empty()
                : Optional.of("monitored: " + sum(Metric.WATCHED) + " of " + sum(Metric.PROPOSED)
                        + " instances (monitor: " + String.join(", ", shares)
                        + "); no claim or predicate was checked in the others"
                        + (sum(Metric.WATCHED) == 0 ? ", so raise monitor" : ""));
    }
}
