package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.Interval;
import dev.earshot.experiments.statistics.Statistic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Settings that differ only in {@code x}, compared by the goal of their study.
 *
 * @param label the values of the other varied keys; empty if there are none
 * @param refusal why the study may rank nothing, if that is so
 */
@NullMarked
public record Ranking(
        GridAxis x, Statistic goal, String label, List<SettingSummary> settings, Optional<String> refusal) {
    /** The answer for a setting that {@link #violates}. */
    static final String VIOLATES = "violates a claim";

    static final double TOLERANCE = 0.05;

    /** One for each setting of the other keys; none if the experiment has nothing to rank. */
    public static List<Ranking> of(Summary summary) {
        Experiment experiment = summary.experiment();
        GridAxis x = experiment.x();
        // a setting without runs may be the fastest
        if (!experiment.ranks() || summary.lacksSettings()) {
            return List.of();
        }
        List<GridAxis> others = experiment.besideX();
        Map<String, List<SettingSummary>> groups = summary.settings().stream()
                .collect(Collectors.groupingBy(it -> Plots.place(it, others), LinkedHashMap::new, Collectors.toList()));
        return groups.entrySet().stream()
                .map(group ->
                        new Ranking(x, experiment.goal(), group.getKey(), group.getValue(), summary.whyUnranked()))
                .toList();
    }

    /** Whether a run of the setting has violated a claim. Its speed is then of no interest. */
    static boolean violates(SettingSummary setting) {
        return setting.sum(Metric.BROKEN) > 0;
    }

    private List<SettingSummary> safe() {
        return settings.stream().filter(it -> !violates(it)).toList();
    }

    /** Which settings have which {@link Shortfall}, as in {@code timeout=20ms ended within the warm-up}; or else the {@link #refusal}. */
    Optional<String> obstacle() {
        Map<String, List<String>> values = new LinkedHashMap<>();
        safe().forEach(setting -> setting.shortfall(goal)
                .ifPresent(it -> values.computeIfAbsent(it.what(), any -> new ArrayList<>())
                        .add(valueOfX(setting))));
        return values.entrySet().stream()
                .map(it -> x.name() + "=" + String.join(", ", it.getValue()) + " " + it.getKey())
                .reduce((one, other) -> one + ", and " + other)
                .or(() -> refusal);
    }

    private List<SettingSummary> compared() {
        return obstacle().isEmpty() ? safe() : List.of();
    }

    /**
     * The fastest of the settings that are shown to be as good as every other; empty if none is. The lowest estimate
     * alone may be luck.
     */
    Optional<SettingSummary> winner(Statistic by) {
        Map<Setting, CostRatio> ratios = ComparisonWithBest.ratios(compared(), by, TOLERANCE);
        List<SettingSummary> good = settings.stream()
                .filter(it -> isJudged(ratios.get(it.setting()), Verdict.AS_GOOD))
                .toList();
        return ComparisonWithBest.of(good, by);
    }

    private static boolean isJudged(@Nullable CostRatio ratio, Verdict verdict) {
        return ratio != null && ratio.verdict(TOLERANCE) == verdict;
    }

    /** The ratio to the fastest of each setting that finishes and violates no claim. */
    Map<Setting, CostRatio> ratios() {
        return ComparisonWithBest.ratios(compared(), goal, TOLERANCE);
    }

    /** What a ratio says, with the remedy if that is nothing. */
    static String answer(CostRatio ratio) {
        Verdict verdict = ratio.verdict(TOLERANCE);
        return verdict.words() + (verdict == Verdict.CANNOT_TELL ? ": " + ratio.remedy(TOLERANCE) : "");
    }

    /**
     * As in {@code lowest mean latency: timeout=20ms; worse: 10ms, 80ms; within 5 %: 40ms}. Empty if no setting
     * finishes.
     */
    public Optional<String> sentence() {
        Map<Setting, CostRatio> ratios = ratios();
        boolean isMeasured = obstacle().isEmpty();
        if (isMeasured && ratios.isEmpty() && settings.stream().noneMatch(Ranking::violates)) {
            return Optional.empty();
        }
        String question = "lowest " + goal.words() + (label.isEmpty() ? "" : " for " + label) + ": ";
        Optional<SettingSummary> winner = winner(goal);
        List<String> tied = new ArrayList<>();
        Map<String, List<String>> byAnswer = new LinkedHashMap<>();
        for (SettingSummary other : settings) {
            CostRatio ratio = ratios.get(other.setting());
            boolean isCandidate = isMeasured
                    ? isJudged(ratio, Verdict.CANNOT_TELL)
                    : (other.finishes() || other.shortfall(goal).isPresent()) && !violates(other);
            if (winner.isEmpty() && isCandidate) {
                tied.add(valueOfX(other));
            } else if (!winner.equals(Optional.of(other))) {
                String answer = ratio != null ? words(ratio) : violates(other) ? VIOLATES : "too few runs finish";
                byAnswer.computeIfAbsent(answer, any -> new ArrayList<>()).add(valueOfX(other));
            }
        }
        String best = winner.map(it -> x.labelOf(it.setting())).orElseGet(() -> whyNoWinner(tied));
        StringBuilder text = new StringBuilder(question + best);
        byAnswer.forEach((answer, values) -> text.append("; " + answer + ": " + String.join(", ", values)));
        return Optional.of(text.toString());
    }

    private String whyNoWinner(List<String> tied) {
        return obstacle()
                .map("cannot tell, since "::concat)
                .orElse(tied.isEmpty() ? "none" : "cannot tell which of " + x.name() + "=" + String.join(", ", tied));
    }

    private static String words(CostRatio ratio) {
        Verdict verdict = ratio.verdict(TOLERANCE);
        String within = "within " + Math.round(100 * TOLERANCE) + " %";
        if (verdict == Verdict.CANNOT_TELL) {
            return verdict.words() + " whether " + within;
        }
        return verdict == Verdict.AS_GOOD ? within : verdict.words();
    }

    /** As {@code summary.json} has it. */
    Map<String, @Nullable Object> data() {
        Map<Setting, CostRatio> ratios = ratios();
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("for", label);
        data.put("winner", winner(goal).map(this::valueOfX).orElse(null));
        data.put("obstacle", obstacle().orElse(null));
        data.put(
                "values",
                settings.stream()
                        .map(it -> data(it, Optional.ofNullable(ratios.get(it.setting()))))
                        .toList());
        return data;
    }

    private Map<String, @Nullable Object> data(SettingSummary setting, Optional<CostRatio> ratio) {
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("value", valueOfX(setting));
        data.put("cell", setting.setting().index());
        data.put(
                "verdict",
                ratio.map(it -> it.verdict(TOLERANCE).words()).orElse(violates(setting) ? VIOLATES : "not ranked"));
        data.put("ratio", Summary.interval(ratio.map(it -> new Interval(it.low(), it.estimate(), it.high()))));
        return data;
    }

    /** The value in which the setting differs from the others. */
    String valueOfX(SettingSummary setting) {
        return x.valueIn(setting.setting());
    }
}
