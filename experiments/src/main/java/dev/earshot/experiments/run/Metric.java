package dev.earshot.experiments.run;

import dev.earshot.runtime.monitor.RunFacts;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The quantities measured in a run. A latency of an instance lasts from its proposal, or from when that was due if
 * instances arrive with a rate, until it {@linkplain dev.earshot.experiments.outcome.InstanceEnd ends}.
 */
public enum Metric {
    /** How many instances were proposed. */
    PROPOSED("proposed", "instances proposed, or due, before the limit"),
    /** How many of them have ended with results. */
    DECIDED("decided", "instances that had the results which end them before the limit"),
    /** The median of latencies. */
    LATENCY("latency_ns", "median latency of the run's instances; an undecided instance counts as inf"),
    /** A high quantile of latencies. */
    LATENCY_P99("latency_p99_ns", "0.99 quantile of those latencies, if the run has at least 100 instances"),
    /** The median of the times until the first result. */
    FIRST("first_ns", "median time until the first process had a result"),
    /** After the network has changed. */
    AFTER_CHANGE("after_change_ns", "median time from change-at to the decision, over the instances open at change-at"),
    /** Rounds. */
    ROUNDS("rounds", "median number of rounds of the process whose result ended the instance, over decided instances"),
    /** Phases. */
    PHASES("phases", "the same in phases"),
    /** Cost. */
    MESSAGES("messages", "messages sent per decided instance, including lost messages and control messages"),
    /** Throughput. */
    THROUGHPUT(
            "throughput_per_s",
            "decided instances per second, up to the last decision, or up to the limit if some are undecided"),
    /** Closed early. */
    ENOUGH("closed_enough", "rounds closed by the closing rule"),
    /** Closed late. */
    TIMEOUT("closed_timeout", "rounds closed by their timeout"),
    /** Closed to catch up. */
    CATCH_UP("closed_catch_up", "rounds closed to catch up"),
    /** Messages that were too late. */
    LATE("late", "messages that arrived after their round had closed"),
    /** Messages that were too soon. */
    EARLY("early", "messages that arrived before their round and were buffered"),
    /** How many were heard of. */
    HEARD("heard_mean", "mean size of the heard-of sets"),
    /** How many were heard of by all. */
    KERNEL("kernel_mean", "mean size of a round's kernel, the processes heard by all"),
    /** How many instances were checked. */
    WATCHED("watched", "instances with at least one monitored round"),
    /** How many of these satisfied the assumptions of the safety claims. */
    KEPT("kept", "monitored instances that satisfied all assumptions in every round, so that safety proofs apply"),
    /** How many instances had a good phase. */
    GOOD("good", "monitored instances that completed a good phase of the first termination claim"),
    /** How long until there was one. */
    UNTIL_GOOD(
            "until_good_rounds",
            "median number of rounds before that good phase; a monitored instance without one counts as inf"),
    /** In how many rounds predicates were checked. */
    ROUNDS_SEEN("rounds_seen", "rounds in which predicates were evaluated, summed over instances"),
    /** Held. */
    NON_EMPTY_KERNEL("held_non_empty_kernel", "rounds in which some process was heard by all"),
    /** Held. */
    NO_SPLIT("held_no_split", "rounds in which any two heard-of sets intersect"),
    /** Held. */
    MAJORITY("held_majority", "rounds in which every process heard a majority"),
    /** Held. */
    TWO_THIRDS("held_more_than_2_3", "rounds in which every process heard more than 2n/3"),
    /** Held. */
    UNIFORM("held_uniform", "rounds in which all heard-of sets are equal"),
    /** Held. */
    COMPLETE("held_complete", "rounds in which every process heard all"),
    /** Held. */
    COORDINATOR("held_coordinator_heard_by_majority", "rounds in which a majority heard the rotating coordinator"),
    /** Claims. */
    BROKEN("broken", "instances that violated a claim"),
    /** Not warm. */
    COLD("cold", "1 if the warm-up on Akka missed this setting and this is its first run in the JVM"),
    /** The mean of latencies. */
    LATENCY_MEAN("latency_mean_ns", "mean latency after the warm-up; inf if an instance is undecided"),
    /** The longest latency. */
    LATENCY_MAX("latency_max_ns", "longest latency after the warm-up"),
    /** The time over which throughput is taken. */
    MEASURED(
            "measured_ns",
            "time from the first proposal after the warm-up to the last decision, or to the limit if some are undecided"),
    /** What the algorithm sent. */
    ALGORITHM_MESSAGES("algorithm_messages", "the part of messages that the algorithm's rounds sent, with repeats"),
    /** What kept rounds in step. */
    SIGNALS(
            "signals",
            "the part that keeps rounds in step: announcements, empty messages and a synchroniser's signals"),
    /** What followed results. */
    NOTICES("notices", "the part that says that a process is done, or forwards its result"),
    /** What an expiry costs. */
    TIMEOUT_MEAN(
            "timeout_mean_ns", "mean timeout that rounds were given after the warm-up; empty on the engine processes"),
    /** What the limit of a stored run left no time for. */
    CUT_OFF(
            "cut_off",
            "0; up to 0.9.0, the instances for which a run had no time before the limit; they have no latency"),
    /** What came on top of the instances that are measured. */
    WARM_UP("warm_up_instances", "instances of a warm-up that came before the others; empty without such a warm-up"),
    /** How long the group seemed to be down. */
    LONGEST_GAP(
            "longest_gap_ns",
            "longest time without a decision after the warm-up; if the run did not finish, the last gap ends at the limit"),
    /** How long the run lasted. Runs without it had a limit on their whole length. */
    LENGTH(
            "length_ns",
            "time until the last decision or the end of the duration; until the limit if the run did not finish"),
    /** The start of the {@link dev.earshot.experiments.MeasuredWindow}. */
    WINDOW_START(
            "window_start_ns",
            "when the last instance of the warm-up ended; 0 without a warm-up, or if the run did not finish"),
    /** Its end. */
    WINDOW_END(
            "window_end_ns",
            "the first time at which a fault, a change or a step would have come too late to be measured");

    /** The metrics that count the rounds in which a predicate held, and the names of these. */
    public static final Map<Metric, String> PREDICATES = predicates();

    private final String column;
    private final String meaning;

    Metric(String column, String meaning) {
        this.column = column;
        this.meaning = meaning;
    }

    /** What it is called in files. */
    public String column() {
        return column;
    }

    /** Whether runs of 0.4.0 and before have it. */
    boolean isOriginal() {
        return compareTo(COLD) <= 0;
    }

    /** What it is. */
    public String meaning() {
        return meaning;
    }

    /** The one of this column. */
    public static Optional<Metric> of(String column) {
        return Stream.of(values())
                .filter(metric -> metric.column.equals(column))
                .findFirst();
    }

    private static Map<Metric, String> predicates() {
        Map<Metric, String> names = new EnumMap<>(Metric.class);
        names.put(Metric.NON_EMPTY_KERNEL, "non-empty-kernel");
        names.put(Metric.NO_SPLIT, "no-split");
        names.put(Metric.MAJORITY, "majority");
        names.put(Metric.TWO_THIRDS, "more-than(2/3)");
        names.put(Metric.UNIFORM, "uniform");
        names.put(Metric.COMPLETE, "complete");
        names.put(Metric.COORDINATOR, RunFacts.COORDINATOR);
        return Collections.unmodifiableMap(names);
    }
}
