package dev.earshot.experiments.statistics;

import org.jspecify.annotations.NullMarked;

/** A figure of a setting's runs that can be the goal of a study, or an axis of its plot. */
@NullMarked
public sealed interface Statistic permits LatencyStatistic, Measure {
    /** What users may write, for messages. */
    String ALLOWED = "mean, a quantile such as p99, gap, or measure: and the name of a measure";

    /**
     * The one with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    static Statistic of(String name) {
        return name.startsWith(Measure.PREFIX)
                ? new Measure(name.substring(Measure.PREFIX.length()).strip())
                : LatencyStatistic.of(name);
    }

    /** As users write it. */
    String name();

    /** What sentences call it, as in {@code p99 latency}. */
    String words();

    /** Whether its values are nanoseconds, which reports show as milliseconds. */
    default boolean isTime() {
        return this instanceof LatencyStatistic;
    }

    /** One of its values as reports show it. */
    default double shown(double value) {
        return isTime() ? value / 1e6 : value;
    }

    /** For a time, its unit after this separator; otherwise nothing. */
    default String unit(String separator) {
        return isTime() ? separator + "ms" : "";
    }
}
