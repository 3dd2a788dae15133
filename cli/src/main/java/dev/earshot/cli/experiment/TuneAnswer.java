package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Words;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.RunAccount;
import dev.earshot.runtime.experiment.Key;
import dev.earshot.runtime.experiment.report.Fastest;
import dev.earshot.runtime.experiment.report.LatencyText;
import dev.earshot.runtime.experiment.report.SettingSummary;
import dev.earshot.runtime.experiment.report.Summary;
import dev.earshot.runtime.experiment.run.Metric;
import dev.earshot.runtime.experiment.tune.Range;
import dev.earshot.runtime.experiment.tune.Stage;
import dev.earshot.runtime.experiment.tune.Tuner;
import dev.earshot.runtime.statistics.Pool;
import dev.earshot.runtime.statistics.Statistic;
import dev.earshot.specs.account.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The answer that reports searches: one for each combination of the other keys. */
@NullMarked
final class TuneAnswer {
    private final Key key;
    private final Range range;
    private final Statistic goal;
    private final double within;
    private final StringBuilder text = new StringBuilder();
    private final List<Tuner.Result> results = new ArrayList<>();
    private final List<Map<String, Object>> searches = new ArrayList<>();
    private Outcome outcome = Outcome.HOLDS;

    TuneAnswer(Key key, Range range, Statistic goal, double within) {
        this.key = key;
        this.range = range;
        this.goal = goal;
        this.within = within;
    }

    void add(Map<Key, String> fixed, Tuner.Result result, Optional<String> refutation) {
        Summary summary = result.last().summary();
        Map<String, String> setting = new LinkedHashMap<>();
        fixed.forEach((other, value) -> setting.put(other.word(), value));
        results.add(result);
        searches.add(data(setting, result));
        refutation.ifPresent(text::append);
        text.append("SAMPLED " + Words.count(result.runs(), "run") + " of " + key.word() + " from "
                + range.text(range.low()) + " to " + range.text(range.high()) + "   "
                + summary.experiment().name());
        setting.forEach((name, value) -> text.append(", " + name + "=" + value));
        text.append('\n').append(table(result));
        verdict(result).forEach(line -> text.append("  ").append(line).append('\n'));
        if (summary.broken().isPresent()) {
            outcome = Outcome.REFUTED;
            return;
        }
        RunAccount account = ExperimentAnswer.account(summary.settings());
        text.append(account.gaps()).append(account.scope());
        outcome = outcome.and(account.outcome()).and(isConfirmed(result) ? Outcome.HOLDS : Outcome.UNDECIDED);
    }

    private boolean isConfirmed(Tuner.Result result) {
        return result.confirmed() && !ofWinner(result).hasTooFew(goal);
    }

    private static Pool ofWinner(Tuner.Result result) {
        return result.last().at(result.winner().orElseThrow()).latencies().orElseThrow();
    }

    private String table(Tuner.Result result) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(key.word(), "runs", "decided", "latency " + goal.name() + " [95 %], ms", ""));
        result.last()
                .points()
                .forEach((point, it) -> rows.add(List.of(
                        range.text(point),
                        "" + it.runs().size(),
                        ExperimentAnswer.number(100 * it.decided().orElseThrow().estimate()) + " %",
                        it.latencies()
                                .map(pool -> ExperimentAnswer.LATENCY.interval(pool, goal))
                                .orElse(""),
                        result.winner().equals(Optional.of(point))
                                ? "winner"
                                : result.asGood().contains(point) ? "as good" : "")));
        return ExperimentAnswer.table(rows);
    }

    private List<String> verdict(Tuner.Result result) {
        Stage last = result.last();
        List<String> lines = new ArrayList<>(LatencyText.legend(
                last.points().values().stream()
                        .flatMap(it -> it.latencies().stream())
                        .toList(),
                List.of(goal)));
        if (result.winner().isEmpty()) {
            lines.add("no winner: "
                    + last.summary()
                            .broken()
                            .map(run -> "a claim was false at "
                                    + last.summary()
                                            .settings()
                                            .get(run.setting())
                                            .setting()
                                            .texts()
                                            .get(key))
                            .orElse("no value decided " + Fastest.DECIDED_PERCENT
                                    + " % of its instances and has a finite " + goal.name()
                                    + "; try another range, or raise limit"));
            return lines;
        }
        double winner = result.winner().get();
        if (!isConfirmed(result)) {
            String why = result.confirmed()
                    ? "has too few samples for " + goal.name()
                    : Double.isFinite(last.score(winner))
                            ? "lost to " + range.text(last.best().orElseThrow())
                            : "decided too little";
            lines.add("not confirmed: on fresh seeds, " + range.text(winner) + " " + why + "; raise --runs");
            return lines;
        }
        List<Double> good = result.asGood();
        lines.add("best:     " + range.text(winner) + ", " + goal.name() + " "
                + ExperimentAnswer.LATENCY.interval(ofWinner(result), goal) + " ms, confirmed on fresh seeds");
        lines.add("as good:  " + range.text(good.get(0)) + " to " + range.text(good.get(good.size() - 1))
                + ", estimated within " + ExperimentAnswer.number(100 * within) + " %");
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
        data.put("confirmed", isConfirmed(result));
        data.put("as_good", result.asGood().stream().map(range::text).toList());
        data.put("seed", result.last().summary().experiment().seed());
        data.put(
                "values",
                result.last().points().values().stream().map(this::data).toList());
        return data;
    }

    private Map<String, Object> data(SettingSummary setting) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("value", setting.setting().texts().getOrDefault(key, ""));
        data.put("runs", setting.runs().size());
        data.put("decided", setting.decided().orElseThrow().estimate());
        setting.latencies().ifPresent(pool -> data.put("latency_ns", Summary.data(pool, goal)));
        return data;
    }

    Answer answer() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("searches", results.size());
        figures.put("confirmed", results.stream().filter(this::isConfirmed).count());
        figures.put("runs", results.stream().mapToLong(Tuner.Result::runs).sum());
        figures.put(
                "refuted",
                results.stream()
                        .mapToLong(it -> it.last().summary().sum(Metric.BROKEN))
                        .sum());
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("key", key.word());
        data.put("goal", goal.name());
        data.put("within", within);
        data.put("searches", searches);
        return new Answer(Exit.ofCode(outcome.exitCode()), text.toString(), data, figures);
    }
}
