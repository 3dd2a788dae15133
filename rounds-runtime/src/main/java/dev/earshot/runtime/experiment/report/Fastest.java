package dev.earshot.runtime.experiment.report;

import dev.earshot.runtime.statistics.Statistic;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The fastest of some settings, by a statistic of all their instances. Only settings that decide take part.
 *
 * @param best empty if none decides; of equals the first
 * @param rivals the others that decide, and are not significantly slower
 * @param leftOut those that do not decide, or have no latencies
 */
@NullMarked
public record Fastest(Optional<SettingSummary> best, List<SettingSummary> rivals, List<SettingSummary> leftOut) {
    /** A setting decides if it decided at least this percentage of its instances. */
    public static final int DECIDED_PERCENT = 99;

    private static final double RISK = 0.05;

    /** Ranks the settings. The risk of ruling out the truly fastest is divided among its opponents. */
    public static Fastest of(List<SettingSummary> settings, Statistic by) {
        List<SettingSummary> deciding =
                settings.stream().filter(it -> Double.isFinite(score(it, by))).toList();
        Optional<SettingSummary> best = deciding.stream().min(Comparator.comparingDouble(it -> score(it, by)));
        return new Fastest(
                best,
                deciding.stream()
                        .filter(it -> !it.equals(best.orElseThrow())
                                && slower(it, best.orElseThrow(), by) > RISK / (deciding.size() - 1))
                        .toList(),
                settings.stream().filter(it -> !Double.isFinite(score(it, by))).toList());
    }

    /** What a setting is ranked by; infinite if it is left out. */
    public static double score(SettingSummary setting, Statistic by) {
        return setting.latencies()
                .filter(pool -> setting.decides())
                .map(pool -> pool.estimate(by))
                .orElse(Double.POSITIVE_INFINITY);
    }

    private static double slower(SettingSummary one, SettingSummary other, Statistic by) {
        return one.latencies()
                .orElseThrow()
                .slowerThan(
                        other.latencies().orElseThrow(),
                        by,
                        one.setting().parameters().design().paired());
    }
}
