package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.LegacyDefaults;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.report.ColdStart;
import dev.earshot.experiments.report.ComparedRuns;
import dev.earshot.experiments.report.Comparison;
import dev.earshot.experiments.report.Comparison.Compared;
import dev.earshot.experiments.report.Criterion;
import dev.earshot.experiments.report.LatencyText;
import dev.earshot.experiments.report.NumberText;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.SidelinedLines;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.report.UnsafeProtocols;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.runtime.notation.Nearest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
            "Exit code 1 if the second is worse somewhere: its mean, median or tail latency or its throughput, by significantly"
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
            defaultValue = "mean",
            description = "With p50, p90, p99, p99.9 or gap, only that figure is judged, besides decisions and claims;"
                    + " gap is the longest gap between decisions (default: mean).")
    String goal = "mean";

    private Comparison withGoal(Comparison comparison) {
        LatencyStatistic statistic = TuneCommand.statistic(goal);
        Criterion criterion = Criterion.of(statistic)
                .orElseThrow(() -> new InputException(
                        "--goal " + goal + " cannot be compared; give mean, p50, p90, p99, p99.9 or gap"));
        for (Compared one : comparison.settings()) {
            boolean inFirst = one.first().sample(statistic).isPresent();
            if (criterion != Criterion.MEAN
                    && !(inFirst && one.second().sample(statistic).isPresent())) {
                throw new InputException((inFirst ? second : first) + " has runs without a " + statistic.words()
                        + ", since they are of an earlier release or ended within their warm-up; run that study again");
            }
        }
        return comparison.withGoal(criterion);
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
        comparison = withGoal(comparison);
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
        data.put("goal", goal);
        List<Map<String, Object>> settings = new ArrayList<>();
        for (Compared one : comparison.settings()) {
            Map<String, Object> setting = data(one, worse.getOrDefault(one, Set.of()));
            Map<String, Object> ratios = new LinkedHashMap<>();
            comparison
                    .ratios(one)
                    .forEach((criterion, ratio) ->
                            ratios.put(criterion.name().toLowerCase(Locale.ROOT), data(ratio, threshold)));
            setting.put("verdict", verdict(one, worse, open).words());
            setting.put("better", isBetter(comparison, one, verdict(one, worse, open)));
            setting.put("ratios", ratios);
            settings.add(setting);
        }
        data.put("settings", settings);
        Exit exit = !worse.isEmpty()
                ? Exit.REFUTED
                : undecided > 0 || comparison.onlyFirst() > 0 || !comparison.isAnyDecided()
                        ? Exit.UNDECIDED
                        : Exit.HOLDS;
        return new Answer(exit, text(comparison, worse, open), data, figures);
    }

    private static Verdict verdict(Compared one, Map<Compared, Set<Criterion>> worse, Map<Compared, CostRatio> open) {
        return worse.containsKey(one) ? Verdict.WORSE : open.containsKey(one) ? Verdict.CANNOT_TELL : Verdict.AS_GOOD;
    }

    /** Better is a case of as good: the goal has fallen by more than the threshold, or runs have ceased to hang. */
    private boolean isBetter(Comparison comparison, Compared one, Verdict verdict) {
        CostRatio ratio = comparison.ratios(one).get(comparison.goal());
        return verdict == Verdict.AS_GOOD && (one.endsHanging() || (ratio != null && ratio.isGain(threshold)));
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

    private String text(Comparison comparison, Map<Compared, Set<Criterion>> worse, Map<Compared, CostRatio> open) {
        List<Key> varied = comparison.varied();
        StringBuilder text = new StringBuilder("COMPARED "
                + Words.count(comparison.settings().size(), "setting") + "   " + first + " with " + second + "\n");
        ignored.stream().distinct().forEach(key -> text.append(difference(comparison, key)));
        for (Compared one : comparison.settings()) {
            String setting = varied.stream()
                    .map(key -> key.word() + "=" + one.setting().get(key))
                    .collect(Collectors.joining(", "));
            Set<Criterion> criteria = worse.getOrDefault(one, Set.of());
            text.append(
                    criteria.isEmpty()
                            ? "          "
                            : criteria.contains(Criterion.MEDIAN)
                                            || criteria.stream()
                                                    .anyMatch(
                                                            it -> it.statistic().isPresent())
                                    ? "  slower  "
                                    : "  worse   ");
            text.append(setting.isEmpty() ? "all" : setting).append("   ");
            text.append("median run ")
                    .append(millis(one.first().median()))
                    .append(" -> ")
                    .append(millis(one.second().median()));
            text.append(String.format(
                    Locale.ROOT,
                    "   ratio %s, shift %s, delta %.2f, p %.2g%n",
                    ratio(one.difference().ratio()),
                    millis(one.difference().shift()),
                    one.difference().delta(),
                    one.difference().p()));
            text.append(ofAllInstances(one));
            Map<Criterion, CostRatio> ratios = comparison.ratios(one);
            String shown = ratios.entrySet().stream()
                    .filter(it -> it.getKey() == comparison.goal()
                            || !one.isPooled()
                            || criteria.contains(it.getKey())
                            || (it.getValue().equals(open.get(one))
                                    && it.getValue().verdict(threshold) == Verdict.CANNOT_TELL))
                    .map(it -> name(it.getKey()) + " " + it.getValue().text())
                    .collect(Collectors.joining(", "));
            boolean byRatio =
                    criteria.isEmpty() ? !one.endsHanging() : criteria.stream().anyMatch(ratios::containsKey);
            Verdict verdict = verdict(one, worse, open);
            text.append("          " + (isBetter(comparison, one, verdict) ? "better" : verdict.words())
                    + (byRatio ? ":" : " by the figures below;") + " ratio of " + shown
                    + (open.containsKey(one) ? "; " + remedy(one, open.get(one)) : "") + "\n");
            criteria.forEach(criterion -> text.append("          ")
                    .append(criterion.words())
                    .append(": ")
                    .append(figure(one.first(), criterion))
                    .append(" -> ")
                    .append(figure(one.second(), criterion))
                    .append('\n'));
            unranked(one).forEach(line -> text.append(line.indent(10)));
            help(one).forEach(line -> text.append(line.indent(10)));
            Optional<String> unsafeWinner = verdict == Verdict.WORSE
                    ? UnsafeProtocols.warning(one.first(), comparison.allFirst())
                    : UnsafeProtocols.warning(one.second(), comparison.allSecond());
            unsafeWinner.ifPresent(line -> text.append(line.indent(10)));
        }
        notes(comparison).forEach(note -> text.append("  note: ").append(note).append('\n'));
        return text + "  " + rules(comparison) + "\n";
    }

    private String remedy(Compared one, CostRatio ratio) {
        if (one.isOneSided()) {
            return "more runs would tell whether one side hangs more often";
        } else if (!one.second().finished().suffice()) {
            return "too few runs finish, so raise limit, or mend what makes them hang";
        }
        return one.first().isUnmeasured() || one.second().isUnmeasured()
                ? "runs ended within their warm-up; run that study again with --replace, or with a shorter warm-up"
                : ratio.remedy(threshold);
    }

    /** A line with the values of an ignored key on each side; empty if they are the same. */
    private static String difference(Comparison comparison, Key key) {
        String before = values(comparison, Compared::first, key);
        String after = values(comparison, Compared::second, key);
        return before.equals(after) ? "" : "  " + key.word() + ": " + before + " -> " + after + "\n";
    }

    private static String values(Comparison comparison, Function<Compared, ComparedRuns> side, Key key) {
        return comparison.settings().stream()
                .flatMap(one -> side.apply(one).values(key).stream())
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    private static List<String> unranked(Compared one) {
        List<String> lines = new ArrayList<>();
        if (!one.first().finished().suffice()) {
            lines.add("the first cannot be ranked: " + one.first().finished().text());
        }
        if (!one.second().finished().suffice()) {
            lines.add("the second cannot be ranked: " + one.second().finished().text());
        }
        return lines;
    }

    /** The runtime's help on each side. */
    private static List<String> help(Compared one) {
        return Stream.concat(
                        help("the first", one.first().origins()),
                        help("the second", one.second().origins()))
                .toList();
    }

    private static Stream<String> help(String side, ResultOrigins origins) {
        return Stream.concat(RuntimeHelp.sentence(side, origins).stream(), SidelinedLines.of(origins, side).stream());
    }

    private static String rules(Comparison comparison) {
        return RuntimeHelp.rules(comparison.settings().stream()
                .flatMap(one -> Stream.of(one.first(), one.second()))
                .flatMap(runs -> runs.values(Key.RULES).stream())
                .distinct()
                .toList());
    }

    private static String name(Criterion criterion) {
        return criterion
                .statistic()
                .map(LatencyStatistic::name)
                .orElse(criterion == Criterion.MEDIAN ? "run medians" : "time per decision");
    }

    private static String ofAllInstances(Compared one) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("", "mean, ms", "p50", "p90", "p99", "p99.9", "max", "longest gap", "decisions/s"));
        for (ComparedRuns runs : List.of(one.first(), one.second())) {
            List<String> row = new ArrayList<>(List.of(rows.size() == 1 ? "first" : "second"));
            LatencyStatistic.REPORTED.forEach(statistic -> row.add(runs.pool()
                    .map(pool -> ExperimentAnswer.LATENCY.estimate(pool, statistic))
                    .orElse("-")));
            row.add(runs.pool().map(ExperimentAnswer.LATENCY::max).orElse("-"));
            row.add(runs.sample(LatencyStatistic.GAP)
                    .map(gaps -> ExperimentAnswer.LATENCY.estimate(gaps, LatencyStatistic.GAP))
                    .orElse("-"));
            row.add(Double.isNaN(runs.throughput()) ? "-" : NumberText.number(runs.throughput()));
            rows.add(row);
        }
        return ExperimentAnswer.table(rows).indent(10);
    }

    private List<String> notes(Comparison comparison) {
        List<Compared> all = comparison.settings();
        List<String> notes = new ArrayList<>(LatencyText.legend(
                all.stream()
                        .flatMap(one -> Stream.of(one.first(), one.second()))
                        .flatMap(runs -> runs.pool().stream())
                        .toList(),
                LatencyStatistic.REPORTED));
        if (all.stream().anyMatch(one -> one.first().lacksHistograms())) {
            notes.add("the runs of " + first + " " + LatencyText.NO_HISTOGRAMS);
        }
        if (all.stream().anyMatch(one -> one.second().lacksHistograms())) {
            notes.add("the runs of " + second + " " + LatencyText.NO_HISTOGRAMS);
        }
        monitoring(first, all, Compared::first).ifPresent(notes::add);
        monitoring(second, all, Compared::second).ifPresent(notes::add);
        if (all.stream().anyMatch(one -> one.first().startCold() || one.second().startCold())) {
            notes.add(ColdStart.NOTE);
        }
        if (all.stream().anyMatch(Compared::isPaired)) {
            notes.add("runs that share their random numbers were compared in pairs");
        }
        if (comparison.settings().stream().anyMatch(one -> one.second().refuted() > 0)) {
            notes.add("claims were false in the runs of " + second.resolve("runs.csv")
                    + " that have more than 0 in the column broken");
        }
        if (!comparison.isAnyDecided()) {
            notes.add("the second decided nothing, so there are no latencies to compare");
        }
        if (comparison.onlyFirst() > 0) {
            notes.add(Words.count(comparison.onlyFirst(), "setting")
                    + " of the first, which the second does not have, could not be compared; run it there, too, or"
                    + " leave it out of the first");
        }
        return notes;
    }

    private static Optional<String> monitoring(Path folder, List<Compared> all, Function<Compared, ComparedRuns> side) {
        return all.stream()
                .flatMap(one -> side.apply(one).monitoredOnly().stream().boxed())
                .reduce(Long::sum)
                .map(watched -> "where " + folder + " sets monitor, claims were checked in only " + watched
                        + " of its instances");
    }

    private static String figure(ComparedRuns sample, Criterion criterion) {
        return switch (criterion) {
            case MEDIAN -> "median over runs " + millis(sample.median());
            case TAIL -> "p90 over runs " + millis(sample.tail());
            case TAIL_WITHIN -> "p99 within a run " + millis(sample.tailWithin());
            case MEAN, P50, P90, P99, P999, GAP -> {
                LatencyStatistic statistic = criterion.statistic().orElseThrow();
                yield ExperimentAnswer.LATENCY.estimate(sample.sample(statistic).orElseThrow(), statistic) + " ms";
            }
            case THROUGHPUT -> NumberText.number(sample.throughput()) + "/s";
            case DECIDED -> NumberText.percent(sample.decided());
            case REFUTED -> sample.refuted() + " of " + Words.count(sample.runs(), "run");
        };
    }

    private static String ratio(double ratio) {
        return Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.3f", ratio) : "-";
    }

    private static String millis(double nanos) {
        if (Double.isInfinite(nanos)) {
            return "undecided";
        }
        return Double.isNaN(nanos) ? "-" : NumberText.number(nanos / 1e6) + " ms";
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
