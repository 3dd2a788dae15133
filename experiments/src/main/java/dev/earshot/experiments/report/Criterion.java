package dev.earshot.experiments.report;

import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.Statistic;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways in which one set of runs can be worse than another. */
public enum Criterion {
    /** The median of latencies over runs. */
    MEDIAN("slower"),
    /** Their quantile 0.9. */
    TAIL("slower in the tail"),
    /** The median over runs of the 0.99 quantile within each run. */
    TAIL_WITHIN("slower in the tail within runs"),
    /** The fraction of the instances that is decided. */
    DECIDED("less is decided"),
    /** The runs in which a claim was false. */
    REFUTED("more is refuted"),
    /** The mean of all instances. */
    MEAN(LatencyStatistic.MEAN),
    /** The median of all instances. */
    P50(LatencyStatistic.P50),
    /** Their 0.9 quantile. */
    P90(LatencyStatistic.P90),
    /** Their 0.99 quantile. */
    P99(LatencyStatistic.P99),
    /** Their 0.999 quantile. */
    P999(LatencyStatistic.P999),
    /** All decisions over all the time. */
    THROUGHPUT("lower throughput"),
    /** The longest gap between decisions. It is judged only where it is the goal. */
    GAP(LatencyStatistic.GAP),
    /** The measure that is the goal. */
    MEASURE("higher measure"),
    /** Another quantile that is the goal. */
    QUANTILE("higher quantile");

    private final String words;
    private final LatencyStatistic statistic;

    Criterion(String words) {
        this.words = words;
        this.statistic = null;
    }

    Criterion(LatencyStatistic statistic) {
        this.words = "higher " + statistic.name();
        this.statistic = statistic;
    }

    /** The statistic of all instances that it compares, if any. */
    public Optional<LatencyStatistic> statistic() {
        return Optional.ofNullable(statistic);
    }

    /** The one that compares this statistic. */
    public static Criterion of(Statistic statistic) {
        if (statistic instanceof Measure) {
            return MEASURE;
        }
        return Stream.of(values())
                .filter(it -> statistic.equals(it.statistic))
                .findFirst()
                .orElse(QUANTILE);
    }

    /** The description of a regression by this criterion. */
    public String words() {
        return words;
    }
}
