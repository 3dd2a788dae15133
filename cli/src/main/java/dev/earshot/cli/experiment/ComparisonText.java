package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Words;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Learning;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.report.ComparedRuns;
import dev.earshot.experiments.report.Comparison;
import dev.earshot.experiments.report.Comparison.Compared;
import dev.earshot.experiments.report.Criterion;
import dev.earshot.experiments.report.LatencyText;
import dev.earshot.experiments.report.NumberText;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.Shortfall;
import dev.earshot.experiments.report.SidelinedLines;
import dev.earshot.experiments.report.UnsafeProtocols;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.Statistic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Words the comparison of two folders.
 *
 * @param threshold the fraction by which a figure may grow
 * @param ignored the keys in which the folders may differ
 */
@NullMarked
record ComparisonText(Path first, Path second, double threshold, List<Key> ignored) {
    static Verdict verdict(Compared one, Map<Compared, Set<Criterion>> worse, Map<Compared, CostRatio> open) {
        return worse.containsKey(one) ? Verdict.WORSE : open.containsKey(one) ? Verdict.CANNOT_TELL : Verdict.AS_GOOD;
    }

    /** Better is a case of as good: the goal has fallen by more than the threshold, or runs have ceased to hang. */
    boolean isBetter(Comparison comparison, Compared one, Verdict verdict) {
        CostRatio ratio = comparison.ratios(one).get(comparison.goal());
        return verdict == Verdict.AS_GOOD && (one.endsHanging() || (ratio != null && ratio.isGain(threshold)));
    }

    String text(Comparison comparison, Map<Compared, Set<Criterion>> worse, Map<Compared, CostRatio> open) {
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
            text.append(ofAllInstances(one, comparison.statistic()));
            Map<Criterion, CostRatio> ratios = comparison.ratios(one);
            String shown = ratios.entrySet().stream()
                    .filter(it -> it.getKey() == comparison.goal()
                            || !one.isPooled()
                            || criteria.contains(it.getKey())
                            || (it.getValue().equals(open.get(one))
                                    && it.getValue().verdict(threshold) == Verdict.CANNOT_TELL))
                    .map(it ->
                            name(comparison, it.getKey()) + " " + it.getValue().text())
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
                    .append(figure(one.first(), criterion, comparison.statistic()))
                    .append(" -> ")
                    .append(figure(one.second(), criterion, comparison.statistic()))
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
        if (one.hasShortfall()) {
            boolean isFirst = one.first().shortfall().isPresent();
            Shortfall shortfall =
                    (isFirst ? one.first() : one.second()).shortfall().orElseThrow();
            return (isFirst ? "the first " : "the second ") + shortfall.what() + "; " + shortfall.remedy();
        } else if (one.isOneSided()) {
            return "more runs would tell whether one side hangs more often";
        } else if (!one.second().finished().suffice()) {
            return "too few runs finish, so raise limit, or mend what makes them hang";
        }
        return ratio.remedy(threshold);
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

    private static String name(Comparison comparison, Criterion criterion) {
        if (criterion == comparison.goal()) {
            return comparison.statistic().name();
        }
        return criterion
                .statistic()
                .map(LatencyStatistic::name)
                .orElse(criterion == Criterion.MEDIAN ? "run medians" : "time per decision");
    }

    private static String ofAllInstances(Compared one, Statistic goal) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(new ArrayList<>(
                List.of("", "mean, ms", "p50", "p90", "p99", "p99.9", "max", "longest gap", "decisions/s")));
        if (goal instanceof Measure) {
            rows.get(0).add(ExperimentAnswer.heading(goal));
        }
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
            if (goal instanceof Measure) {
                row.add(runs.estimate(goal)
                        .map(ExperimentAnswer.LATENCY::interval)
                        .orElse("-"));
            }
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
            notes.add(Learning.COLD_START);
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

    private static String figure(ComparedRuns sample, Criterion criterion, Statistic goal) {
        return switch (criterion) {
            case MEDIAN -> "median over runs " + millis(sample.median());
            case TAIL -> "p90 over runs " + millis(sample.tail());
            case TAIL_WITHIN -> "p99 within a run " + millis(sample.tailWithin());
            case MEAN, P50, P90, P99, P999, GAP -> {
                LatencyStatistic statistic = criterion.statistic().orElseThrow();
                yield ExperimentAnswer.LATENCY.estimate(sample.sample(statistic).orElseThrow(), statistic) + " ms";
            }
            case QUANTILE ->
                ExperimentAnswer.LATENCY.estimate(sample.estimate(goal).orElseThrow()) + " ms";
            case MEASURE ->
                ExperimentAnswer.LATENCY.estimate(sample.estimate(goal).orElseThrow());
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
}
