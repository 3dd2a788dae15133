package dev.earshot.experiments.report;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/**
 * The fastest of some settings, by a statistic of all their instances, and how the others stand to it. The setting that
 * leads may not be the truly fastest. So a setting is as good only if it is so against all that may be the fastest, and
 * the risk is divided among the settings (multiple comparisons with the best).
 */
@NullMarked
public final class ComparisonWithBest {
    /** Only so many rivals, the fastest, are compared with each setting, as the work would be quadratic. */
    private static final int MAX_RIVALS = 64;

    private ComparisonWithBest() {}

    /** The setting with the lowest estimate, and of equals the first; empty if none finishes. */
    public static Optional<SettingSummary> of(List<SettingSummary> settings, Statistic by) {
        return settings.stream()
                .filter(it -> Double.isFinite(score(it, by)))
                .min(Comparator.comparingDouble(it -> score(it, by)));
    }

    /** What a setting is ranked by; infinite if it is left out. */
    public static double score(SettingSummary setting, Statistic by) {
        return setting.estimate(by)
                .filter(any -> setting.finishes())
                .map(StatisticEstimate::value)
                .orElse(Double.POSITIVE_INFINITY);
    }

    /**
     * The ratio of one setting to the fastest: that to the leader, with the highest upper bound that any rival gives.
     *
     * @param rivals the settings that are not worse than the leader, the fastest first
     */
    public static <T> CostRatio ratio(T one, T leader, List<T> rivals, BiFunction<T, T, CostRatio> over) {
        CostRatio toLeader = one.equals(leader) ? CostRatio.SAME : over.apply(one, leader);
        return !rivals.contains(one)
                ? toLeader
                : rivals.stream()
                        .filter(rival -> !rival.equals(one))
                        .limit(MAX_RIVALS)
                        .map(rival -> over.apply(one, rival))
                        .reduce(toLeader, CostRatio::reaching);
    }

    /** The ratio of each setting that finishes to the fastest. */
    static Map<Setting, CostRatio> ratios(List<SettingSummary> settings, Statistic by, double tolerance) {
        List<SettingSummary> deciding =
                settings.stream().filter(it -> Double.isFinite(score(it, by))).toList();
        Map<Setting, CostRatio> ratios = new LinkedHashMap<>();
        BiFunction<StatisticEstimate, StatisticEstimate, CostRatio> over =
                (a, b) -> a.over(b, CostRatio.RISK / Math.max(1, deciding.size() - 1));
        // one object for each setting, since the leader is found among the rivals
        Map<Setting, StatisticEstimate> estimates = new LinkedHashMap<>();
        deciding.forEach(it -> estimates.put(it.setting(), it.estimate(by).orElseThrow()));
        estimates.values().stream()
                .min(Comparator.comparingDouble(StatisticEstimate::value))
                .ifPresent(leader -> {
                    List<StatisticEstimate> rivals = estimates.values().stream()
                            .filter(it -> over.apply(it, leader).verdict(tolerance) != Verdict.WORSE)
                            .sorted(Comparator.comparingDouble(StatisticEstimate::value))
                            .toList();
                    estimates.forEach((setting, it) -> ratios.put(setting, ratio(it, leader, rivals, over)));
                });
        return ratios;
    }
}
