package dev.earshot.experiments.report;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyStatistic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Settings that differ only in the key {@code x}, compared by their mean latency.
 *
 * @param label the values of the other varied keys; empty if there are none
 */
@NullMarked
public record Ranking(Key x, String label, List<SettingSummary> settings) {
    private static final double TOLERANCE = 0.05;

    /** One for each setting of the other keys; none if the experiment has nothing to rank. */
    public static List<Ranking> of(Summary summary) {
        Experiment experiment = summary.experiment();
        Key x = experiment.x();
        // latencies with different ends measure different things
        if (experiment.axes().getOrDefault(x, List.of()).size() < 2 || x == Key.END) {
            return List.of();
        }
        List<Key> others = experiment.varied().stream().filter(key -> key != x).toList();
        Map<String, List<SettingSummary>> groups = summary.settings().stream()
                .collect(Collectors.groupingBy(it -> Plots.label(it, others), LinkedHashMap::new, Collectors.toList()));
        return groups.entrySet().stream()
                .map(group -> new Ranking(x, group.getKey(), group.getValue()))
                .toList();
    }

    /** The setting with the lowest estimate; empty if none decides. */
    Optional<SettingSummary> leader() {
        return ComparisonWithBest.of(settings, LatencyStatistic.MEAN);
    }

    /** The ratio of each setting that decides to the fastest. */
    Map<Setting, CostRatio> ratios() {
        return ComparisonWithBest.ratios(settings, LatencyStatistic.MEAN, TOLERANCE);
    }

    /** What a ratio says, with the remedy if that is nothing. */
    static String answer(CostRatio ratio) {
        Verdict verdict = ratio.verdict(TOLERANCE);
        return verdict.words() + (verdict == Verdict.CANNOT_TELL ? ": " + ratio.remedy(TOLERANCE) : "");
    }

    /** As in {@code lowest mean latency: timeout=20ms; worse: 10ms, 80ms; cannot tell: 40ms}. Empty without a leader. */
    public Optional<String> sentence() {
        return leader().map(leader -> {
            Map<Setting, CostRatio> ratios = ratios();
            Map<String, List<String>> byAnswer = new LinkedHashMap<>();
            for (SettingSummary other : settings) {
                if (!other.equals(leader)) {
                    CostRatio ratio = ratios.get(other.setting());
                    String answer = ratio == null
                            ? "decides too few"
                            : ratio.verdict(TOLERANCE).words();
                    byAnswer.computeIfAbsent(answer, any -> new ArrayList<>()).add(valueOfX(other));
                }
            }
            StringBuilder text =
                    new StringBuilder("lowest mean latency" + (label.isEmpty() ? "" : " for " + label) + ": "
                            + Plots.label(leader, List.of(x))
                            + (leader.origins().fellBack() + leader.origins().told() > 0
                                    ? ", with help from the runtime"
                                    : ""));
            byAnswer.forEach((answer, values) -> text.append("; " + answer + ": " + String.join(", ", values)));
            return text.toString();
        });
    }

    /** The value in which the setting differs from the others. */
    String valueOfX(SettingSummary setting) {
        return Objects.requireNonNull(setting.setting().texts().get(x));
    }
}
