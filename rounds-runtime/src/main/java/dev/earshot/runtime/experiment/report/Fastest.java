package dev.earshot.runtime.experiment.report;

import dev.earshot.runtime.experiment.run.Metric;
import dev.earshot.runtime.statistics.Interval;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The fastest of some settings, by median latency. A median hides up to half of the instances, so only settings that
 * decide take part.
 *
 * @param best empty if none decides
 * @param rivals the others that decide, and whose intervals reach that of the best
 * @param leftOut those that do not decide
 */
@NullMarked
record Fastest(Optional<SettingSummary> best, List<SettingSummary> rivals, List<SettingSummary> leftOut) {
    /** A setting decides if it decided at least this percentage of its instances. */
    static final int DECIDED_PERCENT = 99;

    private static final Interval NEVER =
            new Interval(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY);

    static Fastest of(List<SettingSummary> settings) {
        List<SettingSummary> deciding =
                settings.stream().filter(Fastest::decides).toList();
        Optional<SettingSummary> best = deciding.stream()
                .min(Comparator.comparingDouble(setting -> latency(setting).estimate()));
        double high = best.map(Fastest::latency).orElse(NEVER).high();
        return new Fastest(
                best,
                deciding.stream()
                        .filter(setting -> !best.equals(Optional.of(setting))
                                && latency(setting).low() <= high)
                        .toList(),
                settings.stream().filter(setting -> !decides(setting)).toList());
    }

    private static boolean decides(SettingSummary setting) {
        return 100 * setting.sum(Metric.DECIDED) >= DECIDED_PERCENT * (double) setting.instances()
                && Double.isFinite(latency(setting).estimate());
    }

    /** The median over runs. */
    static Interval latency(SettingSummary setting) {
        return setting.quantile(Metric.LATENCY, 0.5).orElse(NEVER);
    }
}
