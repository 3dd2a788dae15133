package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.StoredSummary;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.LegacyDefaults;
import dev.earshot.experiments.RequiredKeys;
import dev.earshot.experiments.report.ComparedRuns;
import dev.earshot.experiments.report.Comparison;
import dev.earshot.experiments.report.Comparison.Compared;
import dev.earshot.experiments.report.Criterion;
import dev.earshot.experiments.report.Shortfall;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.MeasureSum;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.runtime.notation.Nearest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Compares two experiments. */
@picocli.CommandLine.Command(
        name = "compare",
        description = {
            "Compare two folders of results, setting by setting.",
            "Exit code 1 if the second is worse somewhere: the studies' goal, and with the goal mean also the median or tail latency or the throughput, by significantly"
                    + " more than the threshold; significantly fewer decisions; or claims false in more"
                    + " runs. 2 if there are too few runs to tell, or none of a setting of the first, or nothing is decided."
        })
final class CompareCommand extends Question {
    @Parameters(index = "0", paramLabel = "FIRST", description = "A folder that experiment --out has filled.")
    Path first;

    @Parameters(index = "1", paramLabel = "SECOND", description = "Another one.")
    Path second;

    @Option(
            names = "--threshold",
            paramLabel = "PERCENT",
            defaultValue = "5%",
            converter = Percent.class,
            description = "By how much latencies may grow (default: 5%).")
    double threshold;

    @Option(
            names = "--ignore",
            paramLabel = "KEY",
            converter = AnyKey.class,
            description = "A key in which the two may differ, such as engine or timeout; may be given several times.")
    List<Key> ignored = List.of();

    @Option(
            names = "--goal",
            paramLabel = "STATISTIC",
            description =
                    "What is judged in place of the studies' goal: mean, a quantile such as p99, gap or measure:NAME. With any but the mean,"
                            + " only that figure is judged, besides decisions and claims.")
    String goal;

    /** That of the option, or else that of the studies. Those of the first releases had none. */
    private Statistic goal(Console console) {
        if (goal != null) {
            return TuneCommand.statistic(goal);
        }
        List<String> goals = summaries(console)
                .map(StoredSummary::goal)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (goals.size() > 1) {
            throw new InputException("the goal of " + first + " is " + goals.get(0) + ", and that of " + second + " is "
                    + goals.get(1) + "; give both studies one goal, or choose one with --goal");
        }
        return goals.isEmpty() ? LatencyStatistic.MEAN : TuneCommand.statistic(goals.get(0));
    }

    private Stream<StoredSummary> summaries(Console console) {
        return Stream.of(first, second).flatMap(folder -> StoredSummary.in(console.resolve(folder)).stream());
    }

    private Comparison withGoal(Comparison comparison, Statistic statistic) {
        for (Compared one : comparison.settings()) {
            if (statistic instanceof Measure measure) {
                requireMeasure(first, one.first(), measure);
                requireMeasure(second, one.second(), measure);
                requireOneKind(one, measure);
            }
            boolean inFirst = one.first().estimate(statistic).isPresent();
            if (!statistic.equals(LatencyStatistic.MEAN)
                    && !(inFirst && one.second().estimate(statistic).isPresent())) {
                throw new InputException((inFirst ? second : first) + " has runs without a " + statistic.words()
                        + ", since they are of an earlier release or ended within their warm-up; run that study again");
            }
        }
        return comparison.withGoal(statistic);
    }

    private static void requireMeasure(Path folder, ComparedRuns runs, Measure measure) {
        Shortfall.ofGoal(measure, runs.measures()).ifPresent(lack -> {
            throw new InputException("a setting of " + folder + " " + lack.what() + "; " + lack.remedy());
        });
    }

    private void requireOneKind(Compared one, Measure measure) {
        if (kindOf(measure, one.first()) != kindOf(measure, one.second())) {
            throw new InputException(
                    "one of " + first + " and " + second + " counts " + measure.name()
                            + " as an event, and the other records it as a value; record it in one way, and run that study again");
        }
    }

    private static MeasureSum.Kind kindOf(Measure measure, ComparedRuns runs) {
        return runs.measures().estimate(measure).orElseThrow().kind();
    }

    /** To compare different settings is to rank them, although each study alone may rank nothing. */
    private void requireNamedKeys(Console console, Comparison comparison) {
        for (Compared one : comparison.settings()) {
            for (Key key : ignored) {
                if (!one.first().values(key).equals(one.second().values(key))) {
                    requireNamedKeys(console, key, first, one.first());
                    requireNamedKeys(console, key, second, one.second());
                }
            }
        }
    }

    private static void requireNamedKeys(Console console, Key differing, Path folder, ComparedRuns runs) {
        Optional<StoredSummary> summary = StoredSummary.in(console.resolve(folder));
        List<Key> lacking = RequiredKeys.lackedByRanking(
                key -> summary.map(it -> names(it, key, runs)).orElse(true), runs::canLearn);
        if (!lacking.isEmpty()) {
            throw new InputException("the studies differ in " + differing.word() + ", so they are ranked, and that in "
                    + folder + " names no " + lacking.stream().map(Key::word).collect(Collectors.joining(" and no "))
                    + "; to compare its runs as they are, add "
                    + lacking.stream()
                            .map(key ->
                                    "'" + key.word() + ": " + runs.values(key).get(0) + "'")
                            .collect(Collectors.joining(" and "))
                    + " to it, and run it again");
        }
    }

    /** Where an earlier release has not stored it, only a value that never was a default is known to be named. */
    private static boolean names(StoredSummary summary, Key key, ComparedRuns runs) {
        Boolean stored = key == Key.RULES ? summary.namesRules() : summary.namesWarmUp();
        return stored != null ? stored : !LegacyDefaults.history(key).containsAll(runs.values(key));
    }

    private void noteReleases(Console console) {
        List<String> releases = summaries(console)
                .flatMap(summary -> Stream.ofNullable(summary.environment().get("earshot")))
                .distinct()
                .toList();
        if (releases.size() > 1) {
            console.err()
                    .println("note: the runs are those of Earshot " + String.join(" and ", releases)
                            + ", so a difference may come from the runtime");
        }
    }

    private boolean isInEither(Console console, Key key, String value) {
        return Stream.of(first, second).anyMatch(it -> Origin.has(console.resolve(it), key, value));
    }

    /** Adds the keys for which the folders have the defaults of different releases. */
    private boolean addChangedDefaults(Console console, Set<Key> keys) {
        int given = keys.size();
        for (Key key :
                LegacyDefaults.ALL.stream().map(Map.Entry::getKey).distinct().toList()) {
            List<String> found = LegacyDefaults.history(key).stream()
                    .filter(value -> isInEither(console, key, value))
                    .toList();
            if (found.size() > 1 && keys.add(key)) {
                console.err()
                        .println("note: " + key.word() + ": " + found.get(0)
                                + ", the default of an earlier release, is compared with " + found.get(1));
            }
        }
        return keys.size() > given;
    }

    @Override
    protected Answer answer(Console console) {
        Comparison comparison;
        try {
            Set<Key> keys = EnumSet.noneOf(Key.class);
            keys.addAll(ignored);
            comparison = Comparison.of(console.resolve(first), console.resolve(second), keys);
            if (comparison.settings().isEmpty() && addChangedDefaults(console, keys)) {
                comparison = Comparison.of(console.resolve(first), console.resolve(second), keys);
            }
        } catch (IllegalArgumentException e) {
            throw new InputException(e.getMessage(), e);
        }
        if (comparison.settings().isEmpty()) {
            throw new InputException("the two folders have no setting in common; keys that may differ are named with"
                    + " --ignore"
                    + Comparison.differing(console.resolve(first), console.resolve(second)).stream()
                            .map(Key::word)
                            .collect(Collectors.joining(" --ignore ", " ", ""))
                            .stripTrailing());
        }
        noteReleases(console);
        requireNamedKeys(console, comparison);
        comparison = withGoal(comparison, goal(console));
        Map<Compared, Set<Criterion>> worse = comparison.regressions(threshold);
        Map<Compared, CostRatio> open = comparison.undecided(threshold);
        int undecided = open.size();
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("settings", comparison.settings().size());
        figures.put("regressions", worse.size());
        figures.put("only_first", comparison.onlyFirst());
        figures.put("only_second", comparison.onlySecond());
        figures.put("undecided", undecided);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("threshold", threshold);
        data.put("goal", comparison.statistic().name());
        ComparisonText words = new ComparisonText(first, second, threshold, ignored);
        List<Map<String, Object>> settings = new ArrayList<>();
        for (Compared one : comparison.settings()) {
            Map<String, Object> setting = data(one, worse.getOrDefault(one, Set.of()));
            Map<String, Object> ratios = new LinkedHashMap<>();
            comparison
                    .ratios(one)
                    .forEach((criterion, ratio) ->
                            ratios.put(criterion.name().toLowerCase(Locale.ROOT), data(ratio, threshold)));
            setting.put("verdict", ComparisonText.verdict(one, worse, open).words());
            setting.put("better", words.isBetter(comparison, one, ComparisonText.verdict(one, worse, open)));
            setting.put("ratios", ratios);
            if (comparison.statistic() instanceof Measure measure) {
                setting.put(
                        "first_measure",
                        Summary.data(one.first().estimate(measure).orElseThrow()));
                setting.put(
                        "second_measure",
                        Summary.data(one.second().estimate(measure).orElseThrow()));
            }
            settings.add(setting);
        }
        data.put("settings", settings);
        Exit exit = !worse.isEmpty()
                ? Exit.REFUTED
                : undecided > 0 || comparison.onlyFirst() > 0 || !comparison.isAnyDecided()
                        ? Exit.UNDECIDED
                        : Exit.HOLDS;
        return new Answer(exit, words.text(comparison, worse, open), data, figures);
    }

    /** A ratio with its answer, as data. */
    static Map<String, Object> data(CostRatio ratio, double tolerance) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("low", finite(ratio.low()));
        data.put("estimate", finite(ratio.estimate()));
        data.put("high", finite(ratio.high()));
        data.put("verdict", ratio.verdict(tolerance).words());
        if (ratio.verdict(tolerance) == Verdict.CANNOT_TELL) {
            ratio.runsNeeded(tolerance).ifPresent(runs -> data.put("runs_needed", runs));
        }
        return data;
    }

    private static Map<String, Object> data(Compared one, Set<Criterion> worse) {
        Map<String, Object> data = new LinkedHashMap<>();
        Map<String, Object> setting = new LinkedHashMap<>();
        one.setting().forEach((key, value) -> {
            if (key.isNamed(List.of(value))) {
                setting.put(key.word(), value);
            }
        });
        data.put("setting", setting);
        put(data, "first", one.first());
        put(data, "second", one.second());
        data.put("ratio", finite(one.difference().ratio()));
        data.put("shift_ns", finite(one.difference().shift()));
        data.put("cliffs_delta", one.difference().delta());
        data.put("p", one.difference().p());
        data.put("paired", one.isPaired());
        data.put("regression", !worse.isEmpty());
        data.put("worse", worse.stream().map(Criterion::words).toList());
        return data;
    }

    private static void put(Map<String, Object> data, String which, ComparedRuns sample) {
        data.put(which + "_runs", sample.runs());
        data.put(which + "_median_ns", finite(sample.median()));
        data.put(which + "_p90_ns", finite(sample.tail()));
        data.put(which + "_p99_within_ns", finite(sample.tailWithin()));
        data.put(which + "_decided", sample.decided());
        data.put(which + "_refuted", sample.refuted());
        data.put(which + "_origins", ToldResults.data(sample.origins()));
        data.put(
                which + "_instance_latency_ns", sample.pool().map(Summary::data).orElse(null));
        data.put(
                which + "_longest_gap_ns",
                sample.sample(LatencyStatistic.GAP)
                        .map(gaps -> Summary.data(gaps, LatencyStatistic.GAP))
                        .orElse(null));
        data.put(which + "_finished", sample.finished().finished());
        data.put(which + "_decisions_per_s", finite(sample.throughput()));
    }

    private static Double finite(double value) {
        return Double.isFinite(value) ? (Double) value : null;
    }

    /** A key of experiments. */
    static final class AnyKey implements ITypeConverter<Key> {
        @Override
        public Key convert(String text) {
            return Key.of(text)
                    .orElseThrow(() -> new TypeConversionException("'" + text + "' is not a key"
                            + Nearest.question(text, Key.words(), "the keys are " + new ArrayList<>(Key.words()))));
        }
    }

    /** A percentage such as 5%. */
    static final class Percent implements ITypeConverter<Double> {
        @Override
        public Double convert(String text) {
            String typed = text.replace(',', '.').replaceFirst("[\\s\u00A0]+%$", "%");
            if (typed.matches("[0-9]{1,6}(\\.[0-9]{1,6})?%") && !text.matches("[1-9][0-9]*,[0-9]{3}\\D*")) {
                return Double.parseDouble(typed.substring(0, typed.length() - 1)) / 100;
            }
            throw new TypeConversionException("'" + text + "' is not a percentage, as in 5%");
        }
    }
}
