package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Words;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ObservedRunVerdicts;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.report.FinishedRuns;
import dev.earshot.experiments.report.LatencyText;
import dev.earshot.experiments.report.NumberText;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.report.Shortfall;
import dev.earshot.experiments.report.SidelinedLines;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.report.UnsafeProtocols;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import dev.earshot.experiments.tune.Tuner;
import dev.earshot.experiments.tune.TuningRange;
import dev.earshot.verifier.verdict.account.OverallOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The answer that reports searches: one for each combination of the other keys. */
@NullMarked
final class TuneAnswer {
    private final Key key;
    private final TuningRange range;
    private final Statistic goal;
    private final double within;
    private final StringBuilder text = new StringBuilder();
    private final List<Tuner.Result> results = new ArrayList<>();
    private final List<Map<String, Object>> searches = new ArrayList<>();
    private final Set<Key> varied = EnumSet.noneOf(Key.class);
    private OverallOutcome outcome = OverallOutcome.HOLDS;

    TuneAnswer(Key key, TuningRange range, Statistic goal, double within) {
        this.key = key;
        varied.add(key);
        this.range = range;
        this.goal = goal;
        this.within = within;
    }

    void add(Map<Key, String> fixed, Tuner.Result result, Optional<String> refutation) {
        Summary summary = result.summary();
        Map<String, String> setting = new LinkedHashMap<>();
        fixed.forEach((other, value) -> setting.put(other.word(), value));
        results.add(result);
        varied.addAll(fixed.keySet());
        searches.add(data(setting, result));
        refutation.ifPresent(text::append);
        text.append("SAMPLED " + Words.count(result.runs(), "run") + " of " + key.word() + " from "
                + range.text(range.low()) + " to " + range.text(range.high()) + "   "
                + summary.experiment().name());
        setting.forEach((name, value) -> text.append(", " + name + "=" + value));
        text.append('\n').append(table(result));
        verdict(result).forEach(line -> text.append("  ").append(line).append('\n'));
        help(result).forEach(line -> text.append("  ").append(line).append('\n'));
        summary.monitoring().ifPresent(line -> text.append("  ").append(line).append('\n'));
        if (summary.broken().isPresent()) {
            outcome = OverallOutcome.REFUTED;
            return;
        }
        ObservedRunVerdicts account = ExperimentAnswer.account(summary.settings());
        text.append(account.gaps()).append(account.scope());
        outcome = outcome.and(account.outcome())
                .and(result.confirmed() ? OverallOutcome.HOLDS : OverallOutcome.UNDECIDED);
    }

    /** The runtime's help in the whole search, and its rules. */
    private List<String> help(Tuner.Result result) {
        ResultOrigins all = result.points().values().stream()
                .map(SettingSummary::origins)
                .reduce(ResultOrigins.NONE, ResultOrigins::plus);
        List<String> sidelined = SidelinedLines.ofSettings(
                result.points().entrySet(), point -> point.getValue().origins(), point -> range.text(point.getKey()));
        List<String> lines = new ArrayList<>(RuntimeHelp.lines(all, sidelined));
        lines.add(result.summary().rules());
        return lines;
    }

    private List<Double> judged(Tuner.Result result, Verdict verdict) {
        return result.ratios().keySet().stream()
                .filter(point -> verdictOn(result, point) == verdict)
                .toList();
    }

    /** Of a point that has a ratio. */
    private Verdict verdictOn(Tuner.Result result, double point) {
        return ratio(result, point).orElseThrow().verdict(within);
    }

    /** The points as unbroken stretches of the scan. */
    private String stretches(Tuner.Result result, List<Double> points) {
        StringBuilder words = new StringBuilder();
        for (double point : points) {
            if (!points.contains(result.points().lowerKey(point))) {
                words.append(words.isEmpty() ? "" : ", ").append(range.text(point));
            } else if (!points.contains(result.points().higherKey(point))) {
                words.append(" to ").append(range.text(point));
            }
        }
        return words.toString();
    }

    private StatisticEstimate ofWinner(Tuner.Result result) {
        return Objects.requireNonNull(result.points().get(result.winner().orElseThrow()))
                .estimate(goal)
                .orElseThrow();
    }

    private String table(Tuner.Result result) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(key.word(), "runs", "decided", ExperimentAnswer.heading(goal), "ratio to the best", ""));
        result.points()
                .forEach((point, it) -> rows.add(List.of(
                        range.text(point),
                        "" + it.runs().size(),
                        NumberText.percent(it.decided().orElseThrow().estimate()),
                        it.estimate(goal)
                                .map(ExperimentAnswer.LATENCY::interval)
                                .orElse(""),
                        ratio(result, point).map(CostRatio::text).orElse(""),
                        standing(result, point, it))));
        return ExperimentAnswer.table(rows);
    }

    /** The last column of the table. */
    private String standing(Tuner.Result result, double point, SettingSummary setting) {
        if (result.confirmed() && result.winner().equals(Optional.of(point))) {
            return "winner";
        }
        return ratio(result, point).isEmpty()
                ? setting.whyLeftOut()
                : verdictOn(result, point).words();
    }

    private static Optional<CostRatio> ratio(Tuner.Result result, double point) {
        return Optional.ofNullable(result.ratios().get(point));
    }

    private String whyNoWinner(Tuner.Result result) {
        Summary summary = result.summary();
        if (summary.broken().isPresent()) {
            SettingSummary broken =
                    summary.settings().get(summary.broken().get().setting());
            return "a claim was false at " + broken.setting().texts().get(key);
        }
        if (!result.shortfalls().isEmpty()) {
            Shortfall first = result.shortfalls().values().iterator().next();
            List<Double> points = result.shortfalls().keySet().stream()
                    .filter(point -> first.equals(result.shortfalls().get(point)))
                    .toList();
            return "the runs of " + stretches(result, points) + " " + first.what() + "; " + first.remedy();
        }
        return "no value finished " + FinishedRuns.PERCENT + " % of its runs and has a finite " + goal.name()
                + "; try another range, or raise limit";
    }

    private String better() {
        return goal.isTime() ? "faster" : "better";
    }

    private List<String> verdict(Tuner.Result result) {
        List<String> lines = new ArrayList<>(LatencyText.legend(result.points().values().stream()
                .flatMap(it -> it.estimate(goal).stream())
                .toList()));
        if (result.winner().isEmpty()) {
            lines.add("no winner: " + whyNoWinner(result));
            return lines;
        }
        double winner = result.winner().get();
        String percent = NumberText.number(100 * within) + " %";
        if (!result.confirmed()) {
            CostRatio ratio = ratio(result, winner).orElseThrow();
            int rivals = result.ratios().size() - judged(result, Verdict.WORSE).size();
            String why = ratio.verdict(within) != Verdict.AS_GOOD
                    ? "another value may be " + better() + " by more than " + percent
                    : ofWinner(result).hasTooFew()
                            ? "it has too few samples for " + goal.name()
                            : "a " + better() + " value may lie between those tried";
            OptionalLong each = ratio.runsNeeded(within);
            lines.add("cannot tell: " + range.text(winner) + " leads, but " + why + "; "
                    + (each.isPresent()
                            ? "about --runs " + Math.max(2L * result.runs(), rivals * each.getAsLong()) + " are needed"
                            : ratio.remedy(within)));
            return lines;
        }
        List<Double> good = judged(result, Verdict.AS_GOOD);
        lines.add("best:     " + range.text(winner) + ", " + goal.name() + " "
                + ExperimentAnswer.LATENCY.interval(ofWinner(result)) + goal.unit(" ") + ", confirmed within " + percent
                + (result.ratios().size() == result.points().size()
                        ? " of every value tried"
                        : " of every value whose runs finish"));
        lines.add("as good:  " + stretches(result, good));
        List<Double> open = judged(result, Verdict.CANNOT_TELL);
        open.stream()
                .flatMap(point -> ratio(result, point).stream())
                .sorted(Comparator.comparingLong(it -> it.runsNeeded(within).orElse(Long.MAX_VALUE)))
                .skip(open.size() / 2)
                .findFirst()
                .ifPresent(ratio -> lines.add("cannot tell: whether " + stretches(result, open)
                        + " is as good too; for most, " + ratio.remedy(within)));
        if (good.contains(range.low()) || good.contains(range.high())) {
            lines.add("note: that reaches an end of the range, so a better value may lie beyond it");
        }
        return lines;
    }

    private Map<String, Object> data(Map<String, String> setting, Tuner.Result result) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("setting", setting);
        data.put("runs", result.runs());
        result.winner().ifPresent(winner -> data.put("winner", range.text(winner)));
        data.put("confirmed", result.confirmed());
        data.put(
                "as_good",
                judged(result, Verdict.AS_GOOD).stream()
                        .filter(point -> result.confirmed())
                        .map(range::text)
                        .toList());
        data.put("seed", result.summary().experiment().seed());
        data.put(
                "values",
                result.points().entrySet().stream()
                        .map(it -> data(result, it.getKey(), it.getValue()))
                        .toList());
        return data;
    }

    private Map<String, Object> data(Tuner.Result result, double point, SettingSummary setting) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("value", setting.setting().texts().getOrDefault(key, ""));
        data.put("runs", setting.runs().size());
        data.put("decided", setting.decided().orElseThrow().estimate());
        setting.estimate(goal).ifPresent(it -> data.put(member(), Summary.data(it)));
        Optional.ofNullable(ToldResults.data(setting.origins())).ifPresent(origins -> data.put("origins", origins));
        ratio(result, point).ifPresent(ratio -> data.put("ratio", CompareCommand.data(ratio, within)));
        return data;
    }

    /** What the data calls the figure of the goal. */
    private String member() {
        return goal instanceof LatencyStatistic latency
                ? (latency.isGap() ? "longest_gap_ns" : "latency_ns")
                : "measure";
    }

    /** A search in which a claim was false has no winner, but another search of that protocol may have one. */
    private String unsafeWinners() {
        List<SettingSummary> settings = results.stream()
                .flatMap(result -> result.summary().settings().stream()
                        .filter(it -> result.winner().isPresent() || it.sum(Metric.BROKEN) > 0))
                .toList();
        return UnsafeProtocols.warnings(settings, List.copyOf(varied)).stream()
                .map(warning -> warning.indent(2))
                .collect(Collectors.joining());
    }

    Answer answer() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("searches", results.size());
        figures.put(
                "confirmed", results.stream().filter(Tuner.Result::confirmed).count());
        figures.put("runs", results.stream().mapToLong(Tuner.Result::runs).sum());
        figures.put(
                "refuted",
                results.stream()
                        .mapToLong(it -> it.summary().sum(Metric.BROKEN))
                        .sum());
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("key", key.word());
        data.put("goal", goal.name());
        data.put("within", within);
        data.put("searches", searches);
        return new Answer(Exit.ofCode(outcome.exitCode()), text + unsafeWinners(), data, figures);
    }
}
